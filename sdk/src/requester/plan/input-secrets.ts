/** Searches the values of tasks for likely secrets. */
import { INPUTS, patternsIn, refuseSecrets, type SecretOptions, secretIn } from "../../scripts/secrets.ts";
import { argsOf, type LazyBytes, stdinOf, type TaskInput, type TaskInputs, withStdin } from "./inputs.ts";

/** For inputs that were searched before, or that come from another job. */
export const SEARCHED: SecretOptions = { allowSecret: INPUTS };

const allowsInputs = ({ allowSecret }: SecretOptions): boolean =>
  patternsIn(allowSecret).some((pattern) => pattern === INPUTS || pattern === "*");

/** @param where Names the value in the message. @throws ConunError `SECRET_FOUND`. */
export function requireNoSecretValue(value: string | Uint8Array, options: SecretOptions, where: () => string): void {
  const kind = secretIn(value);
  if (kind !== undefined && !allowsInputs(options)) refuseSecrets([{ path: INPUTS, kind }], where());
}

/** Searches a task's arguments, and its standard input unless that is read later. @throws ConunError `SECRET_FOUND`. */
export function requireNoSecretInput(input: TaskInput, options: SecretOptions, where: () => string): void {
  const stdin = stdinOf(input);
  if (typeof stdin === "string" || stdin instanceof Uint8Array) requireNoSecretValue(stdin, options, where);
  const args = argsOf(input);
  if (args.length > 0) requireNoSecretValue(args.join(" "), options, where);
}

/** The same inputs. An array is searched at once; a generator's values and lazy bytes are searched as they are read. */
export function searchedInputs(inputs: TaskInputs, options: SecretOptions): TaskInputs {
  if (allowsInputs(options)) return inputs;
  let count = 0;
  const search = (input: TaskInput): TaskInput => {
    const index = count++;
    const where = (): string => `Input ${index}`;
    requireNoSecretInput(input, options, where);
    const stdin = stdinOf(input);
    if (typeof stdin !== "object" || !("arrayBuffer" in stdin)) return input;
    const arrayBuffer: LazyBytes["arrayBuffer"] = async () => {
      const bytes = await stdin.arrayBuffer();
      requireNoSecretValue(new Uint8Array(bytes), options, where);
      return bytes;
    };
    return withStdin(input, { size: stdin.size, arrayBuffer });
  };
  if (Array.isArray(inputs)) return inputs.map(search);
  if (Symbol.asyncIterator in inputs) {
    return {
      async *[Symbol.asyncIterator]() {
        count = 0;
        for await (const input of inputs) yield search(input);
      },
    };
  }
  return {
    *[Symbol.iterator]() {
      count = 0;
      for (const input of inputs) yield search(input);
    },
  };
}
