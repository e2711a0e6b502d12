// The public header of sim/run/, for programs that run plans.
#pragma once

#include "sim/driver/watched_questions.hpp"
#include "sim/run/run.hpp"
