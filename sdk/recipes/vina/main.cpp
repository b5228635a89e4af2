// Docks the ligand on standard input, and prints its poses as PDBQT, each with its affinity. Options are those of the command
// `vina`, as `--name value` or `--name=value`, or as `name = value` in the file that `--config` names.
#include <map>
#include <stdexcept>

#include "vina.h"

// With what holds where they are left out. Switches have "no".
static std::map<std::string, std::string> options = {
    {"receptor", ""}, {"flex", ""}, {"scoring", "vina"}, {"center_x", ""}, {"center_y", ""}, {"center_z", ""},
    {"size_x", ""}, {"size_y", ""}, {"size_z", ""}, {"spacing", "0.375"}, {"exhaustiveness", "8"}, {"max_evals", "0"},
    {"num_modes", "9"}, {"min_rmsd", "1"}, {"energy_range", "3"}, {"seed", "0"}, {"score_only", "no"},
    {"local_only", "no"}, {"autobox", "no"}, {"no_refine", "no"},
    // Taken, since files of options have them; tasks have their own.
    {"cpu", ""}, {"ligand", ""}, {"out", ""}, {"log", ""}, {"verbosity", ""}};

static std::string trimmed(const std::string &text) {
  const size_t from = text.find_first_not_of(" \t\r");
  return from == std::string::npos ? "" : text.substr(from, text.find_last_not_of(" \t\r") + 1 - from);
}

static void set(const std::string &name, const std::string &value) {
  if (options.count(name)) options[name] = value;
  else if (name != "config") throw std::runtime_error(name + " is no option here.");
  else {
    std::ifstream file(value);
    if (!file) throw std::runtime_error(value + " is not among the job's files.");
    for (std::string line; std::getline(file, line);) {
      line = trimmed(line.substr(0, line.find('#')));
      const size_t equals = line.find('=');
      if (!line.empty()) set(trimmed(line.substr(0, equals)), equals == line.npos ? "yes" : trimmed(line.substr(equals + 1)));
    }
  }
}

static void read(int count, char **arguments) {
  for (int index = 1; index < count; index++) {
    std::string name = arguments[index];
    name.erase(0, name.find_first_not_of('-'));
    const size_t equals = name.find('=');
    if (equals != name.npos) set(name.substr(0, equals), name.substr(equals + 1));
    else if (options.count(name) && options[name] == "no") set(name, "yes");
    else set(name, ++index < count ? arguments[index] : "");
  }
}

static bool is(const char *name) { return options[name] != "no"; }

static double number(const std::string &name) {
  try {
    return std::stod(options[name]);
  } catch (const std::logic_error &) {
    throw std::runtime_error("--" + name + " needs a number; --config may name a file with the box.");
  }
}

static void dock() {
  std::stringstream ligand;
  ligand << std::cin.rdbuf();
  Vina vina(options["scoring"], 1, number("seed"), 0, is("no_refine"));
  vina.set_receptor(options["receptor"], options["flex"]);
  vina.set_ligand_from_string(ligand.str());
  std::vector<double> box;
  if (is("autobox")) box = vina.grid_dimensions_from_ligand();
  else for (const char *name : {"center_x", "center_y", "center_z", "size_x", "size_y", "size_z"}) box.push_back(number(name));
  vina.compute_vina_maps(box[0], box[1], box[2], box[3], box[4], box[5], number("spacing"));
  if (is("score_only") || is("local_only")) {
    std::printf("affinity %.3f\n", (is("score_only") ? vina.score() : vina.optimize())[0]);
    return;
  }
  vina.global_search(number("exhaustiveness"), number("num_modes"), number("min_rmsd"), number("max_evals"));
  std::cout << vina.get_poses(number("num_modes"), number("energy_range"));
}

int main(int count, char **arguments) {
  try {
    read(count, arguments);
    dock();
    return 0;
  } catch (const file_error &error) {
    std::cerr << error.name << " cannot be read.\n";
  } catch (const std::bad_alloc &) {
    std::cerr << "The memory is full: make the box smaller, or --spacing wider.\n";
  } catch (const std::exception &error) {
    std::cerr << error.what() << '\n';
  }
  return 2;
}
