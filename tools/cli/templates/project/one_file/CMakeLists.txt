cmake_minimum_required(VERSION 3.18)
project(@NAME@ LANGUAGES CXX)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Debug)
endif()

find_package(orrery REQUIRED)
find_package(doctest REQUIRED)
add_executable(@NAME@_test main.cpp test.cpp)
target_link_libraries(@NAME@_test PRIVATE orrery::orrery doctest::doctest)

enable_testing()
add_test(NAME @NAME@ COMMAND @NAME@_test)
