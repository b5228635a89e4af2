// What the model is asked, in the words of its own template, and the form that its answer has to have.
#include "json-schema-to-grammar.h"
#include "minja/chat-template.hpp"
#include "parts.h"

static json objectOf(const std::string &option) {
  const json value = json::parse(given(option).value_or("{}"), nullptr, false);
  return value.is_object() ? value : throw std::runtime_error(option + " needs an object in JSON.");
}

std::string promptOf(const llama_model *model, const std::string &input) {
  const char *source = llama_model_chat_template(model, nullptr);
  const auto system = given("--system-prompt");
  if (!source || given("--no-conversation")) return system ? *system + "\n" + input : input;

  minja::chat_template_inputs chat;
  const json request = json::parse(input, nullptr, false);
  if (request.contains("messages") && request["messages"].is_array()) chat.messages = request["messages"];
  else chat.messages.push_back(json{{"role", "user"}, {"content", input}});
  if (system) chat.messages.insert(chat.messages.begin(), json{{"role", "system"}, {"content", *system}});
  chat.extra_context = objectOf("--chat-template-kwargs");

  const llama_vocab *vocabulary = llama_model_get_vocab(model);
  const auto spelled = [&](llama_token token) { return token == LLAMA_TOKEN_NULL ? "" : llama_vocab_get_text(vocabulary, token); };
  const std::string first = spelled(llama_vocab_bos(vocabulary));
  const std::string prompt = minja::chat_template(source, first, spelled(llama_vocab_eos(vocabulary))).apply(chat);
  // The tokenizer would add a second one.
  return llama_vocab_get_add_bos(vocabulary) && prompt.rfind(first, 0) == 0 ? prompt.substr(first.size()) : prompt;
}

std::optional<std::string> grammarOfOptions() {
  if (!given("--json-schema")) return given("--grammar");
  return json_schema_to_grammar(objectOf("--json-schema"));
}
