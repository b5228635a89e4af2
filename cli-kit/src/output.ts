import { ConunError, describeError, formatCon, fromUnits } from "@conun/sdk";
import { Farewell } from "./errors.ts";
import { writeStdout } from "./stdout.ts";
import { asTypedHere } from "./system-service.ts";

/** How results are printed: for people, or as JSON for programs. */
export type OutputFormat = "text" | "json";

/** Where a command prints: results to standard output, everything else to standard error. */
export interface Output {
  readonly format: OutputFormat;
  /** Whether a person watches: progress may redraw its line. */
  readonly live: boolean;
  /**
   * A line of what is going on; not part of the result.
   *
   * @param kind For programs that read the log: a job's `plan`, or a routine `status` that the next one replaces.
   */
  note(line: string, kind?: "plan" | "status"): void;
  /** The command's result: `text` for people, `value` for programs. */
  result(value: unknown, text: string): void;
  /** Bytes to standard output, unchanged. */
  raw(bytes: Uint8Array): Promise<void>;
  /** A failure, with what to do about it. */
  error(error: unknown): void;
}

/**
 * An output on the process's own streams.
 *
 * @param logFormat Of what goes to standard error.
 * @param counts See {@link toJson}.
 */
export function processOutput(format: OutputFormat, logFormat = format, counts?: ReadonlySet<string>): Output {
  const write = (stream: NodeJS.WriteStream, text: string) => void stream.write(asTypedHere(text));
  const print = (stream: NodeJS.WriteStream, value: unknown) => write(stream, `${toJson(value, counts)}\n`);
  return {
    format,
    live: format === "text" && logFormat === "text" && process.stderr.isTTY === true,
    note: (line, kind) => {
      if (logFormat === "json") print(process.stderr, { time: new Date().toISOString(), note: line, kind });
      else write(process.stderr, `${line}\n`);
    },
    result: (value, text) => {
      if (format === "json") print(process.stdout, value);
      else if (text !== "") write(process.stdout, `${text}\n`);
    },
    raw: writeStdout,
    error: (error) => {
      const { code, message, hint, exitCode, causes } = describeError(error);
      if (format === "json" || logFormat === "json") {
        const details = error instanceof ConunError ? error.details : {};
        print(process.stderr, { ok: false, code, message, hint, exitCode, causes, details });
        return;
      }
      if (error instanceof Farewell) return write(process.stderr, `${message} ${hint}\n`);
      const because = causes.map((cause) => `  because: ${cause}\n`).join("");
      write(process.stderr, `error ${code}: ${message}\n${because}${hint === "" ? "" : `  what to do: ${hint}\n`}`);
    },
  };
}

/**
 * JSON on one line: bytes become hexadecimal strings, maps objects, big integers decimal strings.
 *
 * @param counts Names of fields whose big integers count something: they become numbers, with all their digits.
 */
export function toJson(value: unknown, counts: ReadonlySet<string> = new Set()): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key, item: unknown) {
    const original = this[key]; // `item` has been through toJSON already, which a Buffer has
    if (original instanceof Uint8Array) return `0x${Buffer.from(original).toString("hex")}`;
    if (typeof item === "bigint") return counts.has(key) ? exactly(item) : item.toString();
    if (item instanceof Map) return Object.fromEntries(item);
    return item;
  });
}

/** A number in JSON with all its digits, however many. */
function exactly(integer: bigint): unknown {
  return (JSON as unknown as { rawJSON(text: string): unknown }).rawJSON(integer.toString());
}

/** A name and its value; the row is left out where there is no value. */
export type Row = readonly [name: string, value: string | undefined];

/** Rows of two columns, the names padded. */
export function pairs(rows: readonly Row[]): string {
  const shown = rows.filter(([, value]) => value !== undefined);
  const width = Math.max(0, ...shown.map(([name]) => name.length));
  return shown.map(([name, value]) => `${name.padEnd(width)}  ${value}`).join("\n");
}

/** Unix seconds as people read them. */
export function timeText(seconds: number): string {
  return new Date(Math.floor(seconds) * 1000).toISOString().replace(".000Z", "Z");
}

/** Wei of CON with every digit, for payments and anything to be signed. Reports use `roughCon`. */
export function conText(wei: bigint): string {
  return `${formatCon(wei)} CON`;
}

/** Units of stake for a person. */
export function stakeAmount(units: bigint): string {
  return conText(fromUnits(units));
}

/** How long ago, or until when, in one unit. */
export function duration(seconds: number): string {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 120) return `${whole} s`;
  if (whole < 7200) return `${Math.round(whole / 60)} min`;
  return `${Math.round(whole / 3600)} h`;
}
