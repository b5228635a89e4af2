// Loaded before tests that are to run on geth: where there is none, each is listed as left out.
import { findGeth, GET_GETH } from "./geth.ts";

export const mochaHooks: Mocha.RootHookObject = {
  beforeAll(this: Mocha.Context) {
    if (findGeth() !== undefined) return;
    process.stdout.write(`No geth here: these tests are left out. To get it: ${GET_GETH}\n`);
    this.skip();
  },
};
