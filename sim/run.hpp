// The public header of sim/run/, for programs that run plans.
#pragma once

#include "sim/faults/watched_questions.hpp"
#include "sim/run/run.hpp"
