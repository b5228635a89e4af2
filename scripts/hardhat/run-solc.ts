// `solc --standard-json`, for the soljson module that the argument names.
import { text } from "node:stream/consumers";
import { pathToFileURL } from "node:url";

const { default: soljson } = await import(pathToFileURL(process.argv[2] ?? "").href);
const compile = soljson.cwrap("solidity_compile", "string", ["string", "number", "number"]);
// No import callback: Hardhat's input has all sources.
process.stdout.write(compile(await text(process.stdin), 0, 0));
