#pragma once
#include <optional>
#include <string>

#include "llama.h"

// options.cpp: a task's arguments, by their long names.
void readOptions(int count, char **arguments);
std::optional<std::string> given(const std::string &name);
double number(const std::string &name, double usual);
std::string textOf(const std::string &path);

// chat.cpp
std::string promptOf(const llama_model *model, const std::string &input);
std::optional<std::string> grammarOfOptions();

// convert.cpp
void printConvertedModel();
