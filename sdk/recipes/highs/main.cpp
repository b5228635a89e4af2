// Solves the model on standard input, and prints status, objective and the value of each variable. Arguments are options of
// HiGHS, as `name=value`. Its log goes to standard error.
#include <cstdio>
#include <fstream>
#include <iostream>
#include <sstream>
#include <string>

#include "Highs.h"

static int refuse(const std::string &why) {
  std::cerr << why << '\n';
  return 2;
}

// HiGHS tells formats by the ends of names. Only MPS has a section of this name.
static std::string saveModel() {
  std::stringstream text;
  text << std::cin.rdbuf();
  bool isMps = false;
  for (std::string line; !isMps && std::getline(text, line);) isMps = line.rfind("ROWS", 0) == 0;
  const std::string path = isMps ? "/tmp/model.mps" : "/tmp/model.lp";
  std::ofstream(path) << text.str();
  return path;
}

int main(int count, char **arguments) {
  Highs highs;
  highs.setCallback([](int, const std::string &message, auto, auto, void *) { std::cerr << message; }, nullptr);
  highs.startCallback(kCallbackLogging);
  highs.setOptionValue("threads", 1);
  for (int index = 1; index < count; index++) {
    const std::string option = arguments[index];
    const size_t from = option.find_first_not_of('-'), equals = option.find('=');
    const std::string name = equals == std::string::npos ? "" : option.substr(from, equals - from);
    if (name == "time_limit") return refuse("The clock stands still here: set mip_max_nodes, or a limit of steps.");
    if (name.empty() || highs.setOptionValue(name, option.substr(equals + 1)) != HighsStatus::kOk) {
      return refuse(option + " is no option of HiGHS, written as name=value.");
    }
  }
  if (highs.readModel(saveModel()) == HighsStatus::kError || highs.getNumCol() == 0) {
    return refuse("The input is no model in the format LP or MPS. One that is compressed has to be unpacked first.");
  }
  if (highs.run() == HighsStatus::kError) return 1;
  std::printf("status %s\n", highs.modelStatusToString(highs.getModelStatus()).c_str());
  if (highs.getInfo().primal_solution_status != kSolutionStatusFeasible) return 0;
  std::printf("objective %.15g\n", highs.getInfo().objective_function_value);
  for (HighsInt column = 0; column < highs.getNumCol(); column++) {
    std::printf("%s %.15g\n", highs.getLp().col_names_[column].c_str(), highs.getSolution().col_value[column] + 0.0);
  }
}
