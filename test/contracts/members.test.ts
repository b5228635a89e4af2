import { expect } from "chai";
import { ZeroHash } from "ethers";
import { type At, type Chain, Refusal, startChain } from "./lib/chain.ts";
import { deployMembers, keyOf, type Motion, motion, profileOf, seatsOf, vote } from "./lib/members.ts";

const [MINUTE, DAY] = [60, 86_400];

describe("the contract of a network's members", () => {
  let chain: Chain;
  let members: At;
  let [a, b, c, d, e, x, y] = ["", "", "", "", "", "", ""];

  before(async () => {
    chain = await startChain({ accounts: 34, hardfork: "osaka" });
    [a = "", b = "", c = "", d = "", e = "", x = "", y = ""] = chain.accounts;
  });
  after(() => chain.close());

  const found = async (...founders: string[]) => {
    members = await deployMembers(chain, founders);
  };
  const seats = async () => (await seatsOf(members)).map(({ account }) => account);
  const votes = async (what: Motion, ...voters: string[]) => {
    for (const voter of voters) await vote(members, voter, what);
  };
  const attend = async (...accounts: string[]) => {
    for (const account of accounts) await members.send(account, "attend");
  };
  const missing = async (what: Motion) => Number((await members.call<{ missing: bigint }>("tallyOf", what)).missing);
  const sit = (account: string, key = keyOf(account), profile = profileOf(account)) =>
    members.send(account, "takeSeat", key, profile);
  const wait = async (seconds: number) => {
    await chain.request("evm_increaseTime", seconds);
    await chain.request("evm_mine");
  };
  const refused = async (name: string, sending: Promise<unknown>) => {
    const error = await sending.catch((thrown: unknown) => thrown);
    expect(error instanceof Refusal ? error.message : error).to.equal(name);
  };

  describe("motions", () => {
    it("pass with more than half of the members, and give a seat only to who comes for it", async () => {
      await found(a, b, c, d);
      await votes(motion({ joining: x }), a, a, b);
      await refused("NotMember", vote(members, x, motion({ joining: x })));
      await refused("NotInvited", sit(x));
      await votes(motion({ joining: x }), c);
      expect(await seats()).to.have.members([a, b, c, d]);
      await sit(x);
      expect(await seats()).to.have.members([a, b, c, d, x]);
      await refused("NotInvited", sit(x));
    });

    it("do not count the vote of whom they are about, unless it is alone", async () => {
      await found(a, b, c, d);
      await votes(motion({ leaving: d, joining: x }), d, a);
      expect(await missing(motion({ leaving: d, joining: x }))).to.equal(1);
      await found(a);
      await votes(motion({ leaving: a, joining: x }), a);
      await sit(x, keyOf(x), profileOf(a));
      expect(await seats()).to.deep.equal([x]);
    });

    it("lose votes that are withdrawn, or two weeks old", async () => {
      await found(a, b, c, d, e);
      const what = motion({ joining: x });
      await votes(what, a, b);
      await members.send(b, "withdraw", (await members.call<{ id: string }>("tallyOf", what)).id);
      await wait(14 * DAY - MINUTE);
      expect(await missing(what)).to.equal(2);
      await wait(2 * MINUTE);
      expect(await missing(what)).to.equal(3);
    });

    it("forget votes by a member that was out, and about it", async () => {
      await found(a, b, c, d);
      const [byIt, aboutIt] = [motion({ joining: x }), motion({ leaving: d })];
      await votes(byIt, d);
      await votes(motion({ leaving: d, joining: y }), a);
      await votes(aboutIt, d);
      await attend(a, b, c);
      await votes(motion({ joining: d }), a, b);
      await sit(d);
      expect([await missing(byIt), await missing(motion({ leaving: d, joining: y }))]).to.deep.equal([3, 2]);
    });

    it("make their calls once, and are not begun again by a vote that comes too late", async () => {
      await found(a, b, c);
      const called = await deployMembers(chain, [members.address]);
      const what = motion({
        calls: [{ to: called.address, data: called.abi.encodeFunctionData("withdraw", [ZeroHash]) }],
      });
      const { id } = await members.call<{ id: string }>("tallyOf", what);
      expect(called.events(await vote(members, a, what))).to.have.length(0);
      expect(called.events(await vote(members, b, what))).to.have.length(1);
      await refused("MotionOver", members.send(c, "vote", what, id));
      expect(await missing(what)).to.equal(2);
    });

    it("are refused where they make no sense", async () => {
      await found(a, b);
      const calls = [{ to: members.address, data: "0x" }];
      for (const what of [{}, { joining: x, calls }, { joining: members.address }]) {
        await refused("MotionUnfit", vote(members, a, motion(what)));
      }
      await refused("AlreadyMember", vote(members, a, motion({ joining: b })));
      await refused("NotMember", vote(members, a, motion({ leaving: x })));
      await refused("NotMember", vote(members, a, motion({ leaving: x, joining: y })));
    });
  });

  describe("invitations", () => {
    it("end by a vote, after two weeks, and with the seat that they are for", async () => {
      await found(a, b, c);
      await votes(motion({ joining: x }), a, b);
      await refused("AlreadyInvited", vote(members, c, motion({ joining: x })));
      await votes(motion({ leaving: x }), a, b);
      await refused("NotInvited", sit(x));

      await votes(motion({ leaving: c, joining: x }), a, b);
      await votes(motion({ leaving: c, joining: y }), a, b);
      await sit(y);
      await votes(motion({ joining: c }), a, b);
      await sit(c);
      await refused("NotInvited", sit(x));

      await votes(motion({ joining: x }), a, b, c);
      await wait(14 * DAY + 1);
      await refused("NotInvited", sit(x));
    });

    it("give nobody another member's key or name", async () => {
      await found(a);
      await votes(motion({ joining: x }), a);
      await refused("KeyUnfit", sit(x, keyOf(a)));
      await refused("KeyUnfit", sit(x, ZeroHash));
      await refused("NameTaken", sit(x, keyOf(x), profileOf(a)));
      await sit(x);
      await refused("NameTaken", members.send(x, "publish", profileOf(a)));
      await members.send(x, "publish", { ...profileOf(x), url: "https://moved.example" });
    });

    it("end at 32 seats, of which 20 can be founders, and all but one be given up at once", async () => {
      const [first = "", ...others] = chain.accounts.slice(0, 32);
      await found(first, ...others.slice(0, 19));
      for (const account of others.slice(19)) {
        const what = motion({ joining: account });
        await votes(what, ...others.slice(0, await missing(what)));
        await sit(account);
      }
      await refused("SeatsFull", vote(members, first, motion({ joining: chain.accounts[33] as string })));
      for (const account of others) await votes(motion({ leaving: account }), account);
      await refused("LastMember", vote(members, first, motion({ leaving: first })));
      await attend(first, ...others.slice(0, 20));
      expect(await seats()).to.deep.equal([first]);
    });
  });

  describe("a member that is to leave", () => {
    it("stays while the chain needs it, and goes with the one that is away", async () => {
      await found(a, b, c, d);
      await votes(motion({ leaving: a }), b, c);
      await attend(a, b, c);
      expect(await seats()).to.have.length(4);
      expect([await members.call("isCalled", a), await members.call("isCalled", d)]).to.deep.equal([false, true]);
      await votes(motion({ leaving: d }), b, c);
      await attend(a, b, c);
      expect(await seats()).to.have.members([b, c]);
      expect(await members.call("isCalled", b)).to.equal(false);
    });

    it("is not let go by answers from before", async () => {
      await found(a, b, c, d);
      await attend(a, b, c, d);
      await votes(motion({ leaving: a }), a);
      await attend(b, c);
      // c may have failed since.
      await wait(MINUTE + 1);
      await attend(d, b);
      expect(await seats()).to.have.length(4);
      await attend(c);
      expect(await seats()).to.have.members([b, c, d]);
    });

    it("can neither break off the roll call, nor take the last other one along", async () => {
      await found(a, b);
      await votes(motion({ leaving: b }), a);
      await refused("AlreadyLeaving", vote(members, b, motion({ leaving: b })));
      await refused("LastMember", vote(members, b, motion({ leaving: a })));
    });

    it("stays after all if a day has passed", async () => {
      await found(a, b);
      await votes(motion({ leaving: b }), a);
      await wait(DAY + 1);
      await attend(a, b);
      expect(await seats()).to.have.length(2);
    });
  });

  it("takes no profile that would mislead, or keep anybody from reading the others", async () => {
    await found(a);
    const unfit = [
      ...["", "Seoul", "sеoul", "a b", "x".repeat(33)].map((name) => ({ name })),
      ...["0x0000", "0x6b72"].map((country) => ({ country })),
      ...[{ url: "\u001b[2J" }, { consensusPeer: "é" }, { executionPeer: "e".repeat(1024) }],
    ];
    for (const part of unfit) await refused("ProfileUnfit", members.send(a, "publish", { ...profileOf(a), ...part }));
    await refused("NotMember", members.send(x, "publish", profileOf(x)));
  });
});
