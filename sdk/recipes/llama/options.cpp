// Options are named as those of llama.cpp's commands, and written `--name value` or `--name=value`.
#include <cmath>
#include <fstream>
#include <map>
#include <sstream>
#include <stdexcept>

#include "parts.h"

namespace {

enum Kind { VALUE, SWITCH, FILE_WITH_VALUE };
const struct {
  std::string name, other;
  Kind kind = VALUE;
} OPTIONS[] = {
    {"--model", "-m"}, {"--n-predict", "-n"}, {"--ctx-size", "-c"}, {"--seed", "-s"}, {"--temp", "--temperature"},
    {"--top-k"}, {"--top-p"}, {"--min-p"}, {"--repeat-penalty"}, {"--repeat-last-n"}, {"--presence-penalty"},
    {"--frequency-penalty"}, {"--reverse-prompt", "-r"}, {"--no-conversation", "-no-cnv", SWITCH},
    {"--system-prompt", "-sys"}, {"--system-prompt-file", "-sysf", FILE_WITH_VALUE},
    {"--grammar"}, {"--grammar-file", "", FILE_WITH_VALUE},
    {"--json-schema", "-j"}, {"--json-schema-file", "-jf", FILE_WITH_VALUE},
    {"--chat-template-kwargs"}, {"--verbose", "-v", SWITCH}, {"--convert", "", SWITCH}};

std::map<std::string, std::string> values;

const auto &optionOf(const std::string &name) {
  std::string all;
  for (const auto &option : OPTIONS) {
    if (!name.empty() && (name == option.name || name == option.other)) return option;
    all += " " + option.name;
  }
  throw std::runtime_error(name + " is no option here. The prompt is the task's input, and the options are" + all + ".");
}

}  // namespace

void readOptions(int count, char **arguments) {
  for (int index = 1; index < count; index++) {
    const std::string word = arguments[index];
    const size_t equals = word.find('=');
    const auto &[name, _, kind] = optionOf(word.substr(0, equals));
    std::string value;
    if (equals != word.npos) value = word.substr(equals + 1);
    else if (kind != SWITCH) value = ++index < count ? arguments[index] : throw std::runtime_error(word + " needs a value.");
    if (kind == FILE_WITH_VALUE) values[name.substr(0, name.rfind("-file"))] = textOf(value);
    else values[name] = value;
  }
}

std::optional<std::string> given(const std::string &name) {
  return values.count(name) ? std::optional(values[name]) : std::nullopt;
}

double number(const std::string &name, double usual) {
  const auto text = given(name);
  if (!text) return usual;
  char *end;
  const double value = std::strtod(text->c_str(), &end);
  if (text->empty() || *end || !std::isfinite(value)) throw std::runtime_error(name + " needs a number, not \"" + *text + "\".");
  return value;
}

// Without the end of its last line, which an editor has put there.
std::string textOf(const std::string &path) {
  std::ifstream file(path);
  if (!file) throw std::runtime_error(path + " is not among the job's files: bring it with --files.");
  std::stringstream all;
  all << file.rdbuf();
  std::string text = all.str();
  for (char last : {'\n', '\r'}) {
    if (!text.empty() && text.back() == last) text.pop_back();
  }
  return text;
}
