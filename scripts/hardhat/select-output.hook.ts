// Hardhat always requests opcode listings, which are several times the size of the bytecode. Selecting code per contract
// would save nothing more: once any code is requested, solc generates it for every source whose AST is requested.
import type { SolidityHooks } from "hardhat/types/hooks";
import { withNativeJson } from "./native-json.ts";
import { fillCodeFields, withoutOutputs } from "./output-selection.ts";

export default async (): Promise<Partial<SolidityHooks>> => ({
  async invokeSolc(context, compiler, input, config, next) {
    return fillCodeFields(await next(context, withNativeJson(compiler), withoutOutputs(input, /\.opcodes$/), config));
  },
});
