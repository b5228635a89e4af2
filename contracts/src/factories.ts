/** TypeChain factories. They carry bytecode: not for browsers that only talk to deployed contracts. */

export { DisputeGame__factory } from "./game-factory.ts";
export * from "./generated/typechain/factories/index.ts";
