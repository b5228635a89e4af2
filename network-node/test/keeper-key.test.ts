import { createServer } from "node:http";
import { listen } from "@conun/cli-kit/internal";
import { expect } from "chai";
import { accountOf, type Keys, newKeys, newSecret } from "../src/folder/keys.ts";
import type { Seat } from "../src/folder/seat.ts";
import { fetchKeeperKey, KEEPER_PATH, sealKeeperKey } from "../src/member/keeper-key.ts";

describe("the members' key for receipts", () => {
  const [founder, newcomer, stranger] = [{ ...newKeys(), keeper: newSecret() }, newKeys(), newKeys()];

  /** What somebody gets at the founder's address, where `giver` answers. */
  async function given(asker: Keys, giver: Keys): Promise<string | undefined> {
    const seats = [founder, newcomer].map((keys) => ({ account: accountOf(keys) }) as Seat);
    const answer = (path = "") => JSON.stringify(sealKeeperKey(giver, seats, path.slice(KEEPER_PATH.length)));
    const server = await listen(
      createServer(({ url }, response) => response.end(answer(url))),
      0,
      "127.0.0.1",
    );
    const seat = { ...seats[0], url: server.url.slice(0, -1) } as Seat;
    return fetchKeeperKey(asker, [seat], new AbortController().signal).finally(() => server.stop());
  }

  it("is given to a member, to nobody else, and taken from nobody else", async () => {
    expect(await given(newcomer, founder)).to.equal(founder.keeper);
    expect(await given(stranger, founder)).to.equal(undefined);
    expect(await given(newcomer, { ...stranger, keeper: newSecret() })).to.equal(undefined);
  });
});
