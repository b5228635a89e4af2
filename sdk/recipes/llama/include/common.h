// What the translation of JSON schemas needs of llama.cpp's library for commands, which is not compiled.
#pragma once
#include <string>
#include <vector>

#include "ggml.h"

inline std::string string_join(const std::vector<std::string> &parts, const std::string &between) {
  std::string whole;
  for (const auto &part : parts) whole += &part == parts.data() ? part : between + part;
  return whole;
}

inline std::string string_repeat(const std::string &text, size_t times) { return string_join(std::vector(times, text), ""); }

inline std::vector<std::string> string_split(std::string rest, const std::string &between) {
  std::vector<std::string> parts;
  for (size_t at; (at = rest.find(between)) != rest.npos; rest.erase(0, at + between.size())) parts.push_back(rest.substr(0, at));
  parts.push_back(rest);
  return parts;
}
