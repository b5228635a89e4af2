/** A market for the tests of contracts that order computation, on the chain that their tests run on. */
export { createTestMarket, type TestMarket } from "./market.ts";
