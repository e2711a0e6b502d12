// ORRERY_FLATTEN inlines all that a function calls. On Raft's checkers that saves 2% of a run, and costs a third of the
// time to compile Raft. So a build that is meant to be quick defines it as nothing.
#pragma once

#ifndef ORRERY_FLATTEN
#define ORRERY_FLATTEN [[gnu::flatten]]
#endif
