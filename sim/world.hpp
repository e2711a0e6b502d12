// The public header of sim/world/, for programs that embed a world.
#pragma once

#include "sim/world/world.hpp"
