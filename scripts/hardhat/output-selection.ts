import type { CompilerInput, CompilerOutput, CompilerOutputBytecode } from "hardhat/types/solidity";

/** A copy of a solc input that does not request the matching contract outputs. */
export function withoutOutputs(input: CompilerInput, pattern: RegExp): CompilerInput {
  const selection = input.settings.outputSelection;
  const outputs = (selection["*"]?.["*"] ?? []).filter((output) => !pattern.test(output));
  const outputSelection = { ...selection, "*": { ...selection["*"], "*": outputs } };
  return { ...input, settings: { ...input.settings, outputSelection } };
}

const NO_CODE: CompilerOutputBytecode = { object: "", opcodes: "", sourceMap: "", linkReferences: {} };

/** Adds empty values for the code fields that were not requested: Hardhat's stack trace decoder requires them all. */
export function fillCodeFields(output: CompilerOutput): CompilerOutput {
  for (const { evm } of Object.values(output.contracts ?? {}).flatMap((file) => Object.values(file))) {
    if (evm === undefined) continue;
    evm.bytecode = { ...NO_CODE, ...evm.bytecode };
    evm.deployedBytecode = { ...NO_CODE, ...evm.deployedBytecode };
  }
  return output;
}
