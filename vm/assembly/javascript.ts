/**
 * What makes a program of QuickJS: gives scripts WASI's functions as one function of JavaScript, runs the prelude
 * (`prelude/`), and then what the prelude asks for, until nothing is left to do. Imports from `base` are
 * functions of the engine; values of JavaScript are pointers. After a change run: node vm/scripts/generate.ts
 */
import {
  args_get,
  args_sizes_get,
  environ_get,
  environ_sizes_get,
  fd_close,
  fd_filestat_set_size,
  fd_read,
  fd_readdir,
  fd_seek,
  fd_write,
  path_create_directory,
  path_filestat_get,
  path_open,
  path_remove_directory,
  path_rename,
  path_unlink_file,
  poll_oneoff,
  proc_exit,
  random_get,
} from "./wasi";

// @ts-expect-error: a decorator of AssemblyScript
@external("prelude", "read")
declare function readPrelude(to: u32, from: u32, length: u32): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("prelude", "size")
declare function preludeSize(): u32;

// @ts-expect-error: a decorator of AssemblyScript
@external("base", "_initialize")
declare function initialize(): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_init")
declare function qjs_init(): i32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_set_max_stack_size")
declare function qjs_set_max_stack_size(bytes: u32): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_set_promise_rejection_handler")
declare function qjs_set_promise_rejection_handler(on: i32): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_set_module_loader")
declare function qjs_set_module_loader(on: i32): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_eval")
declare function qjs_eval(code: u32, length: u32, name: u32, flags: i32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "JS_DetectModule")
declare function detectModule(code: u32, length: u32): i32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_is_exception")
declare function qjs_is_exception(value: u32): i32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_get_undefined")
declare function qjs_get_undefined(): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_new_number")
declare function qjs_new_number(value: f64): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_get_float64")
declare function qjs_get_float64(value: u32): f64;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_new_string")
declare function qjs_new_string(text: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_get_string_len")
declare function qjs_get_string_len(value: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_free_cstring")
declare function qjs_free_cstring(text: u32): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_new_array_buffer")
declare function qjs_new_array_buffer(from: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_get_array_buffer")
declare function qjs_get_array_buffer(value: u32, length: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_new_host_function")
declare function qjs_new_host_function(name: u32, length: u32, constructs: i32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_get_global")
declare function qjs_get_global(): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_set_prop_string")
declare function qjs_set_prop_string(object: u32, name: u32, value: u32): i32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_dup_value")
declare function qjs_dup_value(value: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_free_value")
declare function qjs_free_value(value: u32): void;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_call")
declare function qjs_call(func: u32, self: u32, count: i32, values: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_is_job_pending")
declare function qjs_is_job_pending(): i32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "qjs_execute_pending_job")
declare function qjs_execute_pending_job(): i32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "wasm_malloc")
declare function malloc(size: u32): u32;
// @ts-expect-error: a decorator of AssemblyScript
@external("base", "wasm_free")
declare function free(at: u32): void;

/** The prelude's function that is called whenever no job is left; it gives what is still to do. */
let goOn: u32 = 0;
/** The prelude's function that finds modules: `(name, from)` gives a name, `(name)` a module's text. */
let findModule: u32 = 0;
/** Arguments of the call that is being served. */
let values: u32 = 0;

/** Modules, and scripts that may wait for promises. */
const MODULE: i32 = 1;
const SCRIPT: i32 = 1 << 7;
/** Bytes of the engine's own stack that scripts may fill: deeper calls throw a RangeError. */
const STACK_BYTES: u32 = 800000;

function value(index: u32): u32 {
  return load<u32>(values + (index << 2));
}
function word(index: u32): u32 {
  return <u32>(<i64>qjs_get_float64(value(index)));
}
function long(index: u32): i64 {
  return <i64>qjs_get_float64(value(index));
}

export function _start(): void {
  initialize();
  qjs_init();
  qjs_set_max_stack_size(STACK_BYTES);
  qjs_set_promise_rejection_handler(1);
  qjs_set_module_loader(1);
  const size = preludeSize();
  const text = malloc(size + 16);
  // The function's name is "$".
  const name = text + size + 4;
  store<u64>(text + size, 0x2400000000);
  qjs_set_prop_string(qjs_get_global(), name, qjs_new_host_function(name, 1, 0));
  readPrelude(text, 0, size);
  if (qjs_is_exception(qjs_eval(text, size, name, 0))) unreachable();
  free(text);
  run();
}

/** Runs until nothing is left to do: a preparation, or the script. */
export function run(): void {
  while (true) {
    while (qjs_is_job_pending()) qjs_execute_pending_job();
    const left = qjs_call(goOn, qjs_get_undefined(), 0, 0);
    if (qjs_is_exception(left)) unreachable();
    if (qjs_get_float64(left) == 0) return;
    qjs_free_value(left);
  }
}

/** `$(what, ...)`: the number of a function below, and its arguments. */
export function host_call(_name: u32, _length: u32, _self: u32, count: i32, list: u32): u32 {
  if (count == 0) return qjs_get_undefined();
  // What is called from here may call us again.
  const before = values;
  values = list;
  const result = serve(word(0));
  values = before;
  return result;
}

function serve(what: u32): u32 {
  switch (what) {
    case 0:
      goOn = qjs_dup_value(value(1));
      findModule = qjs_dup_value(value(2));
      return qjs_dup_value(qjs_get_undefined());
    case 1:
      return evaluate();
    case 2:
      return qjs_new_number(<f64>addressOf(value(1)));
    case 3:
      return encode(value(1));
    case 4:
      return qjs_new_string(word(1), word(2));
    default:
      return qjs_new_number(<f64>call(what));
  }
}

/** Runs a text under a name, as a module if it imports or exports; gives a promise. */
function evaluate(): u32 {
  const length = malloc(4);
  const code = qjs_get_string_len(value(1), length);
  const size = load<u32>(length);
  const name = qjs_get_string_len(value(2), length);
  free(length);
  const result = qjs_eval(code, size, name, detectModule(code, size) ? MODULE : SCRIPT);
  qjs_free_cstring(code);
  qjs_free_cstring(name);
  if (!qjs_is_exception(result)) return result;
  qjs_free_value(result);
  return 0;
}

/** Where the bytes of an ArrayBuffer stand. */
function addressOf(buffer: u32): u32 {
  const length = malloc(4);
  const at = qjs_get_array_buffer(buffer, length);
  free(length);
  return at;
}

/** An ArrayBuffer with a string's bytes in UTF-8. */
function encode(text: u32): u32 {
  const length = malloc(4);
  const at = qjs_get_string_len(text, length);
  const buffer = qjs_new_array_buffer(at, load<u32>(length));
  qjs_free_cstring(at);
  free(length);
  return buffer;
}

/** Functions of WASI by number, as in the prelude. */
function call(what: u32): u32 {
  switch (what) {
    case 10:
      return fd_read(word(1), word(2), word(3), word(4));
    case 11:
      return fd_write(word(1), word(2), word(3), word(4));
    case 12:
      return fd_close(word(1));
    case 13:
      return fd_seek(word(1), long(2), word(3), word(4));
    case 14:
      return fd_filestat_set_size(word(1), long(2));
    case 15:
      return fd_readdir(word(1), word(2), word(3), long(4), word(5));
    case 16:
      return path_open(word(1), word(2), word(3), word(4), word(5), long(6), long(7), word(8), word(9));
    case 17:
      return path_filestat_get(word(1), word(2), word(3), word(4), word(5));
    case 18:
      return path_create_directory(word(1), word(2), word(3));
    case 19:
      return path_remove_directory(word(1), word(2), word(3));
    case 20:
      return path_unlink_file(word(1), word(2), word(3));
    case 21:
      return path_rename(word(1), word(2), word(3), word(4), word(5), word(6));
    case 22:
      return args_sizes_get(word(1), word(2));
    case 23:
      return args_get(word(1), word(2));
    case 24:
      return environ_sizes_get(word(1), word(2));
    case 25:
      return environ_get(word(1), word(2));
    case 26:
      return random_get(word(1), word(2));
    case 27:
      return poll_oneoff(word(1), word(2), word(3), word(4));
    case 28:
      proc_exit(word(1));
  }
  return 52;
}

/** What else the engine imports. */
export function host_interrupt(): i32 {
  return 0;
}
export function host_get_timezone_offset(_high: i32, _low: i32): i32 {
  return 0;
}
export function host_module_normalize(from: u32, name: u32): u32 {
  return ask(name, from, 0);
}
export function host_module_load(name: u32, length: u32): u32 {
  return ask(name, 0, length);
}
/** What the prelude says of a module, as text that the engine frees; 0 if it threw. */
function ask(name: u32, from: u32, lengthAt: u32): u32 {
  const list = malloc(12);
  store<u32>(list, qjs_new_string(name, lengthOf(name)));
  if (from != 0) store<u32>(list, qjs_new_string(from, lengthOf(from)), 4);
  const answer = qjs_call(findModule, qjs_get_undefined(), from == 0 ? 1 : 2, list);
  qjs_free_value(load<u32>(list));
  if (from != 0) qjs_free_value(load<u32>(list, 4));
  let copy: u32 = 0;
  if (!qjs_is_exception(answer)) {
    const text = qjs_get_string_len(answer, list + 8);
    const length = load<u32>(list, 8);
    copy = malloc(length + 1);
    memory.copy(copy, text, length + 1);
    if (lengthAt != 0) store<u32>(lengthAt, length);
    qjs_free_cstring(text);
  }
  qjs_free_value(answer);
  free(list);
  return copy;
}
function lengthOf(text: u32): u32 {
  let end = text;
  while (load<u8>(end) != 0) end++;
  return end - text;
}
/** A promise was rejected and nobody listened, or somebody does now: the prelude keeps account. */
export function host_promise_rejection(promise: u32, reason: u32, handled: i32): void {
  const list = malloc(12);
  store<u32>(list, promise);
  store<u32>(list, reason, 4);
  store<u32>(list, qjs_new_number(handled), 8);
  qjs_free_value(qjs_call(goOn, qjs_get_undefined(), 3, list));
  qjs_free_value(load<u32>(list, 8));
  qjs_free_value(promise);
  qjs_free_value(reason);
  free(list);
}
