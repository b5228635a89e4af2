// Prints a language model's answer to the prompt on standard input.
#include <algorithm>
#include <random>
#include <stdexcept>
#include <vector>

#include "parts.h"

// Tokens of a prompt that are computed at a time: a multiple of what multiply.cpp takes together.
constexpr int BATCH = 72;

static llama_model *loadModel() {
  llama_log_set([](ggml_log_level level, const char *text, void *) {
    if (level == GGML_LOG_LEVEL_ERROR || given("--verbose")) std::fputs(text, stderr);
  }, nullptr);
  llama_backend_init();
  auto settings = llama_model_default_params();
  settings.use_mmap = false;
  const std::string path = given("--model").value();
  if (llama_model *model = llama_model_load_from_file(path.c_str(), settings)) return model;
  throw std::runtime_error(path + " cannot be loaded. It has to be a model in GGUF, and --memory 200 MiB more than its size.");
}

static llama_context *contextFor(llama_model *model, int tokens) {
  auto settings = llama_context_default_params();
  settings.n_ctx = std::max(tokens, BATCH);
  settings.n_batch = settings.n_ubatch = BATCH;
  settings.n_threads = settings.n_threads_batch = 1;
  // The machine has no floats of 16 bits.
  settings.type_k = settings.type_v = GGML_TYPE_F32;
  if (llama_context *context = llama_init_from_model(model, settings)) return context;
  throw std::runtime_error("There is no room for " + std::to_string(tokens) + " tokens: raise --memory, or lower -n.");
}

static llama_sampler *samplerFor(const llama_vocab *vocabulary, const std::vector<llama_token> &prompt, int room) {
  llama_sampler *chain = llama_sampler_chain_init(llama_sampler_chain_default_params());
  const auto add = [&](llama_sampler *next) { llama_sampler_chain_add(chain, next); };
  const int last = number("--repeat-last-n", 64);
  add(llama_sampler_init_penalties(last < 0 ? room : std::min(last, room), number("--repeat-penalty", 1),
                                   number("--frequency-penalty", 0), number("--presence-penalty", 0)));
  // Penalties count the prompt, and a grammar does not.
  for (llama_token token : prompt) llama_sampler_accept(chain, token);
  if (const auto grammar = grammarOfOptions()) {
    llama_sampler *follower = llama_sampler_init_grammar(vocabulary, grammar->c_str(), "root");
    add(follower ? follower : throw std::runtime_error("The grammar has to be in GBNF, with a rule named root."));
  }
  add(llama_sampler_init_top_k(number("--top-k", 40)));
  add(llama_sampler_init_top_p(number("--top-p", 0.95), 1));
  add(llama_sampler_init_min_p(number("--min-p", 0.05), 1));
  add(llama_sampler_init_temp(number("--temp", 0.8)));
  const double seed = number("--seed", -1);
  add(llama_sampler_init_dist(seed < 0 ? std::random_device()() : uint32_t(seed)));
  return chain;
}

static std::vector<llama_token> tokensOf(const llama_vocab *vocabulary, const std::string &text) {
  std::vector<llama_token> tokens(-llama_tokenize(vocabulary, text.data(), text.size(), nullptr, 0, true, true));
  llama_tokenize(vocabulary, text.data(), text.size(), tokens.data(), tokens.size(), true, true);
  return tokens;
}

static std::string pieceOf(const llama_vocab *vocabulary, llama_token token) {
  std::string piece(-llama_token_to_piece(vocabulary, token, nullptr, 0, 0, false), 0);
  llama_token_to_piece(vocabulary, token, piece.data(), piece.size(), 0, false);
  return piece;
}

static void feed(llama_context *context, std::vector<llama_token> &tokens) {
  for (size_t at = 0; at < tokens.size(); at += BATCH) {
    if (llama_decode(context, llama_batch_get_one(&tokens[at], std::min<int>(BATCH, tokens.size() - at))) != 0) {
      throw std::runtime_error("The model cannot be computed: --verbose says why.");
    }
  }
}

static void answer() {
  const std::string input = textOf("/dev/stdin"), stop = given("--reverse-prompt").value_or("");
  if (input.empty()) throw std::runtime_error("The task's input is empty: it is the prompt.");
  llama_model *model = loadModel();
  const llama_vocab *vocabulary = llama_model_get_vocab(model);
  std::vector<llama_token> next = tokensOf(vocabulary, promptOf(model, input));

  const int asked = next.size(), wanted = number("--n-predict", 512), size = number("--ctx-size", 4096);
  const int room = size > 0 ? size : llama_model_n_ctx_train(model);
  if (asked >= room) {
    throw std::runtime_error("The prompt has " + std::to_string(asked) + " tokens, and the context " + std::to_string(room) +
                             ": shorten it, or raise -c.");
  }
  const int most = wanted < 0 ? room - asked : std::min(wanted, room - asked);
  llama_sampler *sampler = samplerFor(vocabulary, next, room);
  llama_context *context = contextFor(model, asked + most);

  std::string said;
  int count = 0;
  for (; count < most && (stop.empty() || said.find(stop) == said.npos); count++) {
    feed(context, next);
    next = {llama_sampler_sample(sampler, context, -1)};
    if (llama_vocab_is_eog(vocabulary, next[0])) break;
    const std::string piece = pieceOf(vocabulary, next[0]);
    said += piece;
    // A task that runs out of steps keeps what it has printed.
    std::fwrite(piece.data(), 1, piece.size(), stdout);
    std::fflush(stdout);
  }
  std::puts("");
  std::fprintf(stderr, "%d tokens of prompt, %d of answer%s\n", asked, count, count == most ? ", cut off by -n or -c" : "");
}

int main(int count, char **arguments) {
  try {
    readOptions(count, arguments);
    given("--convert") ? printConvertedModel() : answer();
    return 0;
  } catch (const std::bad_alloc &) {
    std::fputs("The memory is full: raise --memory.\n", stderr);
  } catch (const std::exception &error) {
    std::fprintf(stderr, "%s\n", error.what());
  }
  return 2;
}
