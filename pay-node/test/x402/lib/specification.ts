// @x402/evm exports few of its ABIs and constants: the others are read out of its files.
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { keccak256, toUtf8Bytes } from "ethers";

const FOLDER = dirname(fileURLToPath(import.meta.resolve("@x402/evm")));
const SOURCE = globSync(join(FOLDER, "**/*.mjs"))
  .sort()
  .map((file) => readFileSync(file, "utf8"))
  .join("\n");

/** What its constants are made with. Its bundler gives numbers to names that it has twice. */
const IMPORTED: Readonly<Record<string, unknown>> = {
  keccak256,
  keccak2562: keccak256,
  toBytes: toUtf8Bytes,
  TextEncoder,
};

/** A constant of the package, by its name there. */
export function specified<T>(name: string): T {
  const [, expression] = new RegExp(`^var ${name} = ([^;]+);`, "m").exec(SOURCE) ?? [];
  if (expression === undefined) throw new Error(`@x402/evm has no constant ${name}.`);
  const scope = new Proxy(IMPORTED, {
    has: () => true,
    get: (known, other) => (typeof other === "string" ? (known[other] ?? specified(other)) : undefined),
  });
  return structuredClone(runInNewContext(`with (scope) (${expression})`, { scope })) as T;
}
