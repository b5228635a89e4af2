// The container's end of sdk/src/node/containers/task-channel.ts.
#pragma once
#include "system.h"

/** The worker's limit counts 16 bytes more for each word: sdk/src/node/containers/task-spec.ts. */
enum { MAX_COMMAND_BYTES = 1 << 20, MAX_WORDS = MAX_COMMAND_BYTES / 16 };
enum { FAILED = -1 };

static long requests, replies;

static bool open_channel() {
  requests = open_file(WORKING_FOLDER, "/run/conun/requests", O_RDONLY | O_CLOEXEC);
  replies = open_file(WORKING_FOLDER, "/run/conun/replies", O_WRONLY | O_CLOEXEC);
  return requests >= 0 && replies >= 0;
}

/** Also closes the task's standard input, so that the worker can free its space. */
static bool reply(uint8_t code) {
  close_file(STDIN);
  return call(WRITE, replies, (long)&code, 1) == 1;
}

static int next_byte() {
  static uint8_t bytes[4096];
  static long size, position;
  while (position >= size) {
    size = call(READ, requests, (long)bytes, sizeof bytes);
    position = 0;
    if (size <= 0 && size != -EINTR) return FAILED;
  }
  return bytes[position++];
}

/** The four digits after `\u`. JSON needs them only for control characters. */
static int read_control_character() {
  int code = 0;
  for (int count = 0; count < 4; count++) {
    int digit = next_byte();
    code = 16 * code + (digit >= 'a' ? digit - 'a' + 10 : digit - '0');
  }
  return code > 0 && code < ' ' ? code : FAILED;
}

static int read_escape() {
  int letter = next_byte();
  switch (letter) {
    case 'b':
      return '\b';
    case 'f':
      return '\f';
    case 'n':
      return '\n';
    case 'r':
      return '\r';
    case 't':
      return '\t';
    case 'u':
      return read_control_character();
    default:
      return letter;
  }
}

/** Reads a string of JSON after its opening quote. Returns the end of its copy, or a null pointer. */
static char *read_string(char *target, const char *limit) {
  while (target < limit) {
    int byte = next_byte();
    if (byte == '"') {
      *target = '\0';
      return target + 1;
    }
    if (byte == '\\') byte = read_escape();
    if (byte == FAILED) return nullptr;
    *target++ = byte;
  }
  return nullptr;
}

struct request {
  char **command;
  const char *seed;
};

/** Waits for the next task, and opens its standard input. A request is a line such as `{"args":["cat"],"seed":"0x01"}`. */
static bool receive(struct request *request) {
  static char text[MAX_COMMAND_BYTES];
  static char *strings[MAX_WORDS];
  size_t count = 0;
  char *end = text;
  for (int byte; (byte = next_byte()) != '\n';) {
    if (byte == FAILED || count == MAX_WORDS) return false;
    if (byte != '"') continue;
    strings[count++] = end;
    end = read_string(end, text + sizeof text);
    if (end == nullptr) return false;
  }
  if (count < 3 || !is_equal(strings[0], "args") || !is_equal(strings[count - 2], "seed")) return false;
  strings[count - 2] = nullptr;
  *request = (struct request){.command = strings + 1, .seed = strings[count - 1]};
  return open_file(WORKING_FOLDER, "/run/conun/stdin", O_RDONLY) == STDIN;
}
