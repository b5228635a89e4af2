import { expect } from "chai";
import { tellLeft, tellTransaction } from "../../src/chain/transaction-log.ts";

describe("what the log says of transactions", () => {
  const record = { kind: "reveal", nonce: 7 } as never;
  const said: string[] = [];
  const log = { warn: ({ hint }: { hint: string }, text: string) => void said.push(`${text}. ${hint}`) } as never;
  beforeEach(() => {
    said.length = 0;
  });

  it("is why one is held up, and nothing of those that are not", () => {
    for (const type of ["sent", "forgotten", "replaced", "confirmed"] as const) tellTransaction({ type, record }, log);
    expect(said).to.have.length(2);
    expect(said[0]).to.match(/then lost it.*another address/);
  });

  it("is what a start waits for", () => {
    tellLeft([], log);
    tellLeft([record], log);
    expect(said).to.have.length(1);
    expect(said[0]).to.contain("gas.max_fee_gwei");
  });
});
