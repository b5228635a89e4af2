/**
 * What a program wanted that is not there: a network, more threads or other processes, a place to write to, a file that it
 * reads, a module of others.
 */
export type Missing = "network" | "threads" | "writable" | "file" | "module";

/** What programs in several languages write to standard error in each case. */
const WORDS: readonly (readonly [Missing, RegExp])[] = [
  ["network", /getaddrinfo|_socket|\bsocket|urlopen|\b(fetch|WebSocket|XMLHttpRequest)\b.*not defined/i],
  ["network", /Cannot find module '(node:)?(dgram|dns|https?|http2|net|tls)['/]/],
  ["threads", /start new thread|can't create Thread|Thread#initialize|\bWorker\b.*not defined/i],
  ["threads", /does not support processes|\bfork\(\) function is unimplemented|in 'Kernel#`'/],
  ["threads", /No module named '(_?multiprocessing|concurrent\.futures\.process)/],
  ["threads", /module 'os' has no attribute '(fork|pipe|WNOHANG)'/],
  ["threads", /Cannot find module '(node:)?(child_process|cluster|worker_threads)'/],
  ["writable", /Read-only file system|EROFS/i],
  ["file", /No such file or directory|ENOENT|FileNotFoundError/i],
  ["module", /No module named|ModuleNotFoundError|cannot load such file|Cannot find module/i],
];

/** What a program that failed was missing, by what it wrote to standard error; undefined if that does not tell. */
export function missingIn(words: string): Missing | undefined {
  return WORDS.find(([, said]) => said.test(words))?.[0];
}
