// Vina has a table of 300 KB for each pair of atoms, and copies them all: 500 MB for a common drug. Pairs of the same kinds
// have the same table, so here they share one. Its results stay the same.
#pragma once
#include <algorithm>
#include <cstddef>
#include <memory>
#include <vector>

template <typename Table>
class SharedTables {
  using Shared = std::shared_ptr<Table>;
  std::size_t atoms = 0;
  std::vector<Shared> ofPairs, distinct;
  // The pair whose table was given out for writing last, if it is below the number of pairs.
  std::size_t written = -1;

  void shareWritten() {
    if (written >= ofPairs.size()) return;
    Shared &own = ofPairs[written];
    const auto same = std::find_if(distinct.begin(), distinct.end(), [&](const Shared &one) { return one->smooth == own->smooth; });
    if (same == distinct.end()) distinct.push_back(own);
    else own = *same;
  }

 public:
  SharedTables() = default;
  SharedTables(std::size_t atoms, const Table &empty) : atoms(atoms), ofPairs(index(0, atoms), std::make_shared<Table>(empty)) {}

  std::size_t dim() const { return atoms; }
  static std::size_t index(std::size_t low, std::size_t high) { return high * (high + 1) / 2 + low; }
  static std::size_t index_permissive(std::size_t one, std::size_t other) { return index(std::min(one, other), std::max(one, other)); }
  const Table &operator()(std::size_t pair) const { return *ofPairs[pair]; }
  const Table &operator()(std::size_t low, std::size_t high) const { return *ofPairs[index(low, high)]; }

  // A copy that may be written until the next one is asked for, which is how Vina fills them.
  Table &operator()(std::size_t low, std::size_t high) {
    shareWritten();
    written = index(low, high);
    return *(ofPairs[written] = std::make_shared<Table>(*ofPairs[written]));
  }
};

struct precalculate_element;
template <typename>
class triangular_matrix;

template <>
class triangular_matrix<precalculate_element> : public SharedTables<precalculate_element> {
  using SharedTables::SharedTables;
};
