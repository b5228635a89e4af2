import { equal } from "node:assert/strict";
import { httpProvider } from "@conun/contracts/internal/deploy";
import { openPayChain } from "../../../test/lib/pay-chain.ts";
import { heightsOf } from "../../src/pay/chain.ts";

describe("the safe depth of payments", function () {
  this.timeout(120_000);

  it("is one whose state an ordinary node still has, however fast blocks come", async () => {
    const chain = await openPayChain({ chainId: 84_532 });
    try {
      for (const [secondsApart, depth] of [
        [1, 96],
        [12, 64],
      ] as const) {
        await httpProvider(chain.node.url).request({ method: "anvil_mine", params: [150, secondsApart] });
        const { head, safe } = await heightsOf((await chain.account()).client);
        equal(head.number - safe, depth);
      }
    } finally {
      await chain.close();
    }
  });
});
