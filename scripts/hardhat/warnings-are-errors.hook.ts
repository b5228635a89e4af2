import type { SolidityHooks } from "hardhat/types/hooks";
import type { CompilerOutputError } from "hardhat/types/solidity";

/** The compiler says where a message points to, which Hardhat's type leaves out. */
type LocatedError = CompilerOutputError & { readonly sourceLocation?: { readonly file: string } };

/** Source names of the project itself, as the compiler sees them ("npm/..." are dependencies). */
const isOwnSource = (error: LocatedError): boolean => error.sourceLocation?.file.startsWith("project/") ?? false;

/** "Contract code size" and "Contract initcode size": neither a test is deployed on a chain, nor what it imports. */
const SIZE_CODES = new Set(["5574", "3860"]);

/** @param isOptimised Tests are not, and so neither are the contracts that are compiled with them. */
const isLargeTest = (error: LocatedError, isOptimised: boolean): boolean =>
  SIZE_CODES.has(error.errorCode ?? "") &&
  (!isOptimised || (error.sourceLocation?.file.startsWith("project/test/") ?? false));

const asError = (warning: LocatedError): LocatedError => ({
  ...warning,
  type: "Error",
  severity: "error",
  ...(warning.formattedMessage && {
    formattedMessage: warning.formattedMessage.replace(/^Warning/, "Error (a warning)"),
  }),
});

export default async (): Promise<Partial<SolidityHooks>> => ({
  async invokeSolc(context, compiler, input, config, next) {
    const output = await next(context, compiler, input, config);
    // With coverage, the compiler sees sources with counters in them, which are larger than ours.
    if (output.errors === undefined || context.globalOptions.coverage) return output;
    const isOptimised = input.settings.optimizer.enabled === true;
    const errors = output.errors.map((error) =>
      error.severity === "warning" && isOwnSource(error) && !isLargeTest(error, isOptimised) ? asError(error) : error,
    );
    return { ...output, errors };
  },
});
