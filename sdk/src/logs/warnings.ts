/** Lines of a task's log that show or suggest a wrong result, although its program exits with 0: docs/guides/containers.md, "Logs". */
import { ERROR_PREFIX } from "../runtimes/container-result.ts";
import { plainLine } from "./lines.ts";

interface Warning {
  /** Completes "3 successful tasks logged ...". */
  readonly what: string;
  /** They run on all that tasks write, so each begins with fixed text and has no unbounded repetition. */
  readonly patterns: readonly RegExp[];
  /** Such a line fails the task with this exit code. Only the stored logs of earlier releases have it as a warning. */
  readonly failure?: { readonly code: number; readonly advice: string | ((line: string) => string) };
}

/** The packages of conda-forge with the commands that most Linux desktops have and a built image lacks. */
const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  bc: ["bc", "dc"],
  make: ["make"],
  perl: ["perl"],
  rsync: ["rsync"],
  unzip: ["unzip"],
  "util-linux": ["column", "flock", "getopt", "hexdump", "rev", "uuidgen"],
  xz: ["unxz", "xz", "xzcat"],
  zip: ["zip"],
};

function adviceOnMissing(line: string): string {
  const [, command = ""] = /([^\s:‘']+)[’']?: (?:(?:command )?not found|No such file or directory)$/.exec(line) ?? [];
  const name = Object.keys(PACKAGES).find((one) => PACKAGES[one]?.includes(command));
  const remedy =
    name === undefined
      ? "Add its conda package to the dependencies in the file of --env, or send your own program with --files."
      : `Add ${name} to the dependencies in the file of --env.`;
  return `${remedy} If the command is optional, test for it first with \`command -v\`.`;
}

/** To report another line, add a pattern or a kind. Workers store the kinds' names, and clients skip those that they do not know. */
export const LOG_WARNINGS: Readonly<Record<string, Warning>> = {
  missingCommand: {
    what: "a missing command",
    patterns: [
      // bash and zsh; R's `system`.
      /: command not found$|error in running command/m,
      // dash and BusyBox.
      /: not found$(?<=(?:: \d{1,9}|: line \d{1,9}|\b(?:d?a)?sh): .{1,200})/m,
      /: (?:bad interpreter|cannot execute: required file not found|error while loading shared libraries)/,
      // The programs that start another one.
      /(?:\benv|\bxargs|\bnice|: failed to run command):? [^\s:]{1,200}: No such file or directory/,
    ],
    failure: { code: 127, advice: adviceOnMissing },
  },
  missingFile: {
    what: "a missing file",
    patterns: [
      // bash for a path.
      /: line \d{1,9}: [^\s:]{1,200}: No such file or directory/,
      // cat, grep and most other tools.
      /: No such file or directory$(?<=^(?!(?:bash|env|xargs|nice):)[a-z]{2,20}: [^\s:]{1,200}: No such file or directory)/m,
      // Python's `subprocess` reports a command like a file, but that usually has a folder or an extension.
      /\[Errno 2\] No such file or directory: '[\w+-]{1,100}'/,
    ],
  },
  permissionDenied: {
    what: "a denied permission",
    patterns: [/[Pp]ermission denied|[Oo]peration not permitted|PermissionError[:(]/],
  },
  readOnly: { what: "a write to a read-only folder", patterns: [/[Rr]ead-only file system/] },
  // gzip, bzip2 and xz skip a file with hard links.
  skipped: {
    what: "a file that a compressor skipped",
    patterns: [/ has \d{1,9} other link|: Input file has more than one hard link/],
    failure: { code: 1, advice: "Compress standard input instead, as in `gzip -c < FILE > /out/FILE.gz`." },
  },
  crossDevice: { what: "a failed rename or link across file systems", patterns: [/[Cc]ross-device link/] },
  // bash, dash and the trap of a built image, when a signal has ended a command.
  killed: {
    what: "a killed command",
    patterns: [
      /: {1,8}\d{1,9} (?:Killed|Segmentation fault|Aborted)\b/,
      /^(?:Terminated|Killed)(?:$| {2})/m,
      /^conun: signal \d/m,
    ],
    failure: {
      code: 1,
      advice:
        "If the script kills it on purpose, hide the shell's report, as in `{ kill $pid; wait $pid; } 2>/dev/null`.",
    },
  },
  // The start-up code of a built image.
  cutShort: {
    what: "an interruption",
    patterns: [new RegExp(`^${ERROR_PREFIX}`, "m")],
    failure: { code: 1, advice: "Its result may be incomplete." },
  },
  conun: { what: "a warning from CONUN", patterns: [/^conun: warning: /m] },
};

/** The first line of each kind that a run has logged. */
export type LogWarnings = Readonly<Record<string, string>>;

const MAX_EXAMPLE = 300;
/** Characters that are kept before the match in a longer line. */
const LEAD = 150;
/** Of a line that has not ended, only so much is kept for the next bytes. */
const MAX_OPEN = 1_024;

/** Any text as an example that is safe to show. */
export const exampleOf = (line: string): string => plainLine(line.slice(0, MAX_EXAMPLE)).trim();

/** Why a task fails although its program has exited with 0. */
export interface LoggedFailure {
  readonly code: number;
  readonly reason: string;
}

const KINDS = Object.entries(LOG_WARNINGS);

/** Searches a log while it is written. */
export class WarningScanner {
  readonly #kinds: typeof KINDS;
  readonly #decoder = new TextDecoder();
  readonly #found = new Map<string, string>();
  #open = "";

  /** @param sought Whether to search for the lines that fail a task, or for the others. */
  constructor(sought: "failures" | "warnings" = "warnings") {
    this.#kinds = KINDS.filter(([, { failure }]) => (failure === undefined) === (sought === "warnings"));
  }

  /** The failure that the complete lines show so far. */
  get failure(): LoggedFailure | undefined {
    for (const [kind, { what, failure }] of this.#kinds) {
      const line = this.#found.get(kind);
      if (line === undefined || failure === undefined) continue;
      const advice = typeof failure.advice === "string" ? failure.advice : failure.advice(line);
      return { code: failure.code, reason: `The task logged ${what}: "${line}". ${advice}` };
    }
    return undefined;
  }

  write(bytes: Uint8Array): void {
    const text = this.#open + this.#decoder.decode(bytes, { stream: true });
    const end = text.lastIndexOf("\n") + 1;
    this.#search(text.length - end > MAX_OPEN ? text : text.slice(0, end));
    this.#open = text.slice(end).slice(-MAX_OPEN);
  }

  /** @returns Undefined if there are none. */
  finish(): LogWarnings | undefined {
    this.#search(this.#open);
    return this.#found.size === 0 ? undefined : Object.fromEntries(this.#found);
  }

  #search(text: string): void {
    for (const [kind, { patterns }] of this.#kinds) {
      if (this.#found.has(kind)) continue;
      const at = Math.min(...patterns.map((pattern) => text.search(pattern)).filter((index) => index >= 0));
      if (Number.isFinite(at)) this.#found.set(kind, lineAround(text, at));
    }
  }
}

function lineAround(text: string, at: number): string {
  const lineBreak = /[\r\n]/;
  const before = text.slice(Math.max(0, at - LEAD), at).split(lineBreak);
  const after = text.slice(at, at + MAX_EXAMPLE).split(lineBreak);
  return exampleOf(`${before.at(-1)}${after[0]}`);
}
