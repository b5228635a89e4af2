// Prints SmolLM2, whose files are among the job's as its makers publish them, as GGUF in Q8_0.
#include <fstream>

#include "gguf.h"
#include "nlohmann/json.hpp"
#include "parts.h"

using nlohmann::json;

namespace {

// What GGUF calls the keys of config.json, and the parts of the names of tensors.
const char *const SIZES[][2] = {
    {"num_hidden_layers", "llama.block_count"}, {"max_position_embeddings", "llama.context_length"},
    {"hidden_size", "llama.embedding_length"}, {"intermediate_size", "llama.feed_forward_length"},
    {"num_attention_heads", "llama.attention.head_count"}, {"num_key_value_heads", "llama.attention.head_count_kv"},
    {"bos_token_id", "tokenizer.ggml.bos_token_id"}, {"eos_token_id", "tokenizer.ggml.eos_token_id"}};
const std::string_view NAMES[][2] = {
    {"model.embed_tokens", "token_embd"}, {"model.norm", "output_norm"}, {"model.layers", "blk"},
    {"input_layernorm", "attn_norm"}, {"post_attention_layernorm", "ffn_norm"}, {".o_proj", ".output"},
    {"self_attn.", "attn_"}, {"mlp.", "ffn_"}, {"_proj", ""}};

void setTexts(gguf_context *model, const char *key, const std::vector<std::string> &texts) {
  std::vector<const char *> pointers;
  for (const auto &text : texts) pointers.push_back(text.c_str());
  gguf_set_arr_str(model, key, pointers.data(), pointers.size());
}

void describeTokenizer(gguf_context *model) {
  json tokenizer = json::parse(textOf("tokenizer.json"));
  std::vector<std::string> tokens(tokenizer["model"]["vocab"].size());
  for (const auto &[text, id] : tokenizer["model"]["vocab"].items()) tokens.at(id) = text;
  std::vector<int32_t> types(tokens.size(), LLAMA_TOKEN_TYPE_NORMAL);
  for (const json &added : tokenizer["added_tokens"]) types.at(added["id"]) = LLAMA_TOKEN_TYPE_CONTROL;
  gguf_set_val_str(model, "tokenizer.ggml.model", "gpt2");
  gguf_set_val_str(model, "tokenizer.ggml.pre", "smollm");
  gguf_set_val_bool(model, "tokenizer.ggml.add_bos_token", false);
  setTexts(model, "tokenizer.ggml.tokens", tokens);
  setTexts(model, "tokenizer.ggml.merges", tokenizer["model"]["merges"]);
  gguf_set_arr_data(model, "tokenizer.ggml.token_type", GGUF_TYPE_INT32, types.data(), types.size());
  const std::string chat = json::parse(textOf("tokenizer_config.json"))["chat_template"];
  gguf_set_val_str(model, "tokenizer.chat_template", chat.c_str());
}

ggml_tensor *tensorOf(ggml_context *all, std::string name, const json &shape) {
  for (const auto &[from, to] : NAMES) {
    if (const size_t at = name.find(from); at != name.npos) name.replace(at, from.size(), to);
  }
  return ggml_set_name(shape.size() == 1 ? ggml_new_tensor_1d(all, GGML_TYPE_F32, shape[0])
                                         : ggml_new_tensor_2d(all, GGML_TYPE_Q8_0, shape[1], shape[0]), name.c_str());
}

void printWeights(const ggml_tensor *tensor, std::istream &file, int headSize) {
  const int width = tensor->ne[0];
  // Of a head of queries or keys, llama.cpp rotates neighbours together, and the makers' code its two halves.
  const bool isRotated = std::strstr(tensor->name, "attn_q") || std::strstr(tensor->name, "attn_k");
  std::vector<ggml_bf16_t> halves(width);
  std::vector<float> floats(width);
  std::vector<char> bytes(GGML_PAD(ggml_nbytes(tensor), GGUF_DEFAULT_ALIGNMENT));
  for (int row = 0; row < tensor->ne[1]; row++) {
    const int inHead = row % headSize, half = headSize / 2;
    const int to = isRotated ? row - inHead + inHead % half * 2 + inHead / half : row;
    file.read(reinterpret_cast<char *>(halves.data()), width * sizeof(ggml_bf16_t));
    ggml_bf16_to_fp32_row(halves.data(), floats.data(), width);
    ggml_quantize_chunk(tensor->type, floats.data(), &bytes[to * tensor->nb[1]], 0, 1, width, nullptr);
  }
  std::fwrite(bytes.data(), 1, bytes.size(), stdout);
}

}  // namespace

void printConvertedModel() {
  json config = json::parse(textOf("config.json"));
  gguf_context *model = gguf_init_empty();
  gguf_set_val_str(model, "general.architecture", "llama");
  gguf_set_val_str(model, "general.name", "SmolLM2 by Hugging Face, quantised");
  gguf_set_val_str(model, "general.license", "apache-2.0");
  for (const auto &[from, to] : SIZES) gguf_set_val_u32(model, to, config[from]);
  gguf_set_val_f32(model, "llama.rope.freq_base", config["rope_theta"]);
  gguf_set_val_f32(model, "llama.attention.layer_norm_rms_epsilon", config["rms_norm_eps"]);
  describeTokenizer(model);

  std::ifstream file("model.safetensors");
  file.exceptions(std::ios::failbit);
  uint64_t length;
  json index;
  file.read(reinterpret_cast<char *>(&length), sizeof length) >> index;
  index.erase("__metadata__");
  ggml_context *all = ggml_init({index.size() * ggml_tensor_overhead(), nullptr, true});
  std::vector<std::pair<ggml_tensor *, uint64_t>> places;
  for (const auto &[name, entry] : index.items()) {
    places.emplace_back(tensorOf(all, name, entry["shape"]), sizeof length + length + uint64_t(entry["data_offsets"][0]));
    gguf_add_tensor(model, places.back().first);
  }

  std::vector<char> head(gguf_get_meta_size(model));
  gguf_get_meta_data(model, head.data());
  std::fwrite(head.data(), 1, head.size(), stdout);
  const int headSize = int(config["hidden_size"]) / int(config["num_attention_heads"]);
  for (const auto &[tensor, place] : places) printWeights(tensor, file.seekg(place), headSize);
}
