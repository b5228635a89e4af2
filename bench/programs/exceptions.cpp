// Work whose calls may throw; the argument says which. Only `throws` does.
#include <cstdio>
#include <map>
#include <memory>
#include <random>
#include <regex>
#include <sstream>
#include <stdexcept>
#include <string>

static std::minstd_rand draw;

// Nothing but calls: a formula as a tree.
struct Node {
  virtual ~Node() = default;
  virtual double at(double x) const { return x; }
};
struct Sum : Node {
  std::unique_ptr<Node> left, right;
  double at(double x) const override { return left->at(x) + right->at(x); }
};
struct Quotient : Sum {
  double at(double x) const override {
    const double below = right->at(x);
    if (below == 0) throw std::domain_error("divided by zero");
    return left->at(x) / below;
  }
};

static std::unique_ptr<Node> formula(int depth) {
  if (depth == 0) return std::make_unique<Node>();
  std::unique_ptr<Sum> node(draw() % 3 ? new Sum : new Quotient);
  node->left = formula(depth - 1);
  node->right = formula(depth - 1);
  return node;
}

static double evaluate(int times, double step) {
  const auto tree = formula(8);
  double sum = 0;
  for (int index = 1; index <= times; index++) {
    try {
      sum += tree->at(index * step);
    } catch (const std::domain_error &) {
      sum++;
    }
  }
  return sum;
}

static std::string word() { return "sample_" + std::to_string(draw() % 5000); }

static double streams() {
  std::stringstream text;
  for (int line = 0; line < 400000; line++) text << word() << ' ' << draw() % 1000 << '\n';
  double sum = 0;
  int number;
  for (std::string name; text >> name >> number;) sum += number + name.size();
  return sum;
}

static double containers() {
  std::map<std::string, std::vector<int>> places;
  for (int index = 0; index < 1000000; index++) places[word()].push_back(index);
  return places.at("sample_7").size();
}

static double patterns() {
  const std::regex pattern("([a-z]+)_(1|2)[0-9]*7$");
  double found = 0;
  for (int index = 0; index < 20000; index++) found += std::regex_search(word(), pattern);
  return found;
}

int main(int, char **arguments) {
  const std::map<std::string, double (*)()> works = {
      {"calls", [] { return evaluate(200000, 0.5); }}, {"streams", streams}, {"containers", containers},
      {"patterns", patterns}, {"throws", [] { return evaluate(50000, 0); }}};
  std::printf("%.17g\n", works.at(arguments[1])());
}
