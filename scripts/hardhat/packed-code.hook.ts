// solc still analyses the sources, so ASTs, ABIs and storage layouts are its own, and Hardhat writes artifacts, build info
// and cache as after any build. Only code generation and optimisation are skipped.
import type { SolidityHooks } from "hardhat/types/hooks";
import { coversInput, restoreCode } from "../contracts/compilation.ts";
import { unpack } from "../contracts/pack-format.ts";
import { fillCodeFields, withoutOutputs } from "./output-selection.ts";

export default async (): Promise<Partial<SolidityHooks>> => {
  let isForced = false;
  return {
    build(context, roots, options, next) {
      isForced = options?.force === true;
      return next(context, roots, options);
    },
    async invokeSolc(context, compiler, input, config, next) {
      const packed = isForced ? undefined : unpack(context.config.paths.root);
      const compilation = packed?.compilations?.find((one) => coversInput(one, compiler.longVersion, input));
      if (packed === undefined || compilation === undefined) return next(context, compiler, input, config);
      const output = await next(context, compiler, withoutOutputs(input, /^evm\.(bytecode|deployedBytecode)/), config);
      restoreCode(output, compilation, packed.artifacts);
      return fillCodeFields(output);
    },
  };
};
