// Stands for the parts of Boost that are more than headers, and for Vina's threads. Their guards keep the real ones out.
#pragma once
#define BOOST_FILESYSTEM_FILESYSTEM_HPP
#define BOOST_FILESYSTEM_FSTREAM_HPP
#define BOOST_FILESYSTEM_OPERATIONS_HPP
#define BOOST_FILESYSTEM_PATH_HPP
#define BOOST_LOG_CORE_HPP_INCLUDED_
#define BOOST_LOG_EXPRESSIONS_HPP_INCLUDED_
#define BOOST_LOG_TRIVIAL_HPP_INCLUDED_
#define BOOST_THREAD_MUTEX_HPP
#define BOOST_THREAD_THREAD_HPP
#define PROGRAM_OPTIONS_VP_2003_05_19
#define VINA_PARALLEL_H
#define BOOST_DISABLE_THREADS
#define BOOST_NO_FENV_H

#include <cmath>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iomanip>
#include <iostream>
#include <set>
#include <sstream>

namespace boost {
namespace filesystem {
using std::ifstream, std::ofstream, std::filesystem::exists, std::filesystem::path;
}
struct mutex {
  struct scoped_lock {
    explicit scoped_lock(mutex &) {}
  };
};
struct thread {
  static unsigned hardware_concurrency() { return 1; }
};
}  // namespace boost

template <typename Work, typename Container, typename Input, bool = false>
struct parallel_iter {
  const Work *work;
  parallel_iter(const Work *work, std::size_t) : work(work) {}
  void run(Container &inputs) {
    for (Input &input : inputs) (*work)(input);
  }
};
