import type { TxRecord } from "@conun/sdk/internal";
import { expect } from "chai";
import { Notes } from "../../src/store/notes.ts";
import { sqliteTxStore } from "../../src/store/tx-store.ts";
import { inEachPlace } from "../lib/journal-place.ts";
import { account } from "../lib/samples.ts";

function record(id: string, nonce: number, changes: Partial<TxRecord> = {}): TxRecord {
  return {
    id,
    ref: undefined,
    kind: "claim",
    chainId: 31337,
    from: account(0xaa),
    to: account(2),
    data: "0x1234",
    value: 2n ** 90n,
    gasLimit: 21_000n,
    nonce,
    confirmations: 1,
    feeCap: 10n ** 12n,
    status: "sent",
    attempts: [],
    createdAt: 5,
    receipt: undefined,
    error: undefined,
    ...changes,
  };
}

describe("outbox of transactions", () => {
  inEachPlace((place) => {
    it("gives back what is open, by nonce, after a restart", async () => {
      const first = await place().open();
      const store = sqliteTxStore(first.database);
      await store.put(record("b", 2));
      await store.put(record("a", 1, { ref: "x" }));
      await store.put(record("c", 3, { chainId: 1 }));
      await store.put(record("d", 4, { from: account(0xbb) }));
      await store.put(record("b", 2, { status: "confirmed" }));
      await first.close();
      const second = await place().open();
      const again = sqliteTxStore(second.database);
      expect(await again.open(account(0xaa), 31337)).to.deep.equal([record("a", 1, { ref: "x" })]);
      expect(await again.byRef("x")).to.deep.equal(record("a", 1, { ref: "x" }));
      expect(await again.byRef("y")).to.equal(undefined);
      expect(await again.ended?.(account(0xaa), 31337, 9)).to.deep.equal([record("b", 2, { status: "confirmed" })]);
      await second.close();
    });

    it("keeps notes", async () => {
      const first = await place().open();
      const notes = new Notes(first.database);
      expect(notes.get("cursor")).to.equal(undefined);
      notes.set("cursor", { block: 1 }, 10);
      notes.set("cursor", { block: 2 }, 20);
      await first.close();
      const second = await place().open();
      expect(new Notes(second.database).get("cursor")).to.deep.equal({ value: { block: 2 }, updatedAt: 20 });
      await second.close();
    });
  });
});
