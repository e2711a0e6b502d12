cmake_minimum_required(VERSION 3.18)
project(my_lock VERSION 0.1.0 LANGUAGES CXX)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE RelWithDebInfo)
endif()

find_package(orrery REQUIRED)
add_executable(my_lock src/claims.cpp src/my_lock.cpp src/main.cpp src/system.cpp)
target_link_libraries(my_lock PRIVATE orrery::orrery)

enable_testing()
add_test(NAME scenarios COMMAND my_lock run scenarios WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
add_test(NAME mutants COMMAND my_lock mutants --seeds 2000 --no-shrink WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
