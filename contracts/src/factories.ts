/** TypeChain factories. They carry bytecode: not for browsers that only talk to deployed contracts. */
export * as dispute from "./dispute-factories.ts";
export * from "./generated/typechain/factories/index.ts";
