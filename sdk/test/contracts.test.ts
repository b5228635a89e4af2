import { expect } from "chai";
import { encodeCall } from "../src/client/read.ts";
import {
  type Address,
  approve,
  type Client,
  con,
  encodeJobSpec,
  eventsOf,
  type fund,
  getMarketCap,
  type JobSpec,
  NOBODY,
  readContract,
  writeContract,
  ZERO_HASH,
} from "../src/index.ts";
import { abis } from "../src/protocol/abi/contracts.ts";
import { Bench } from "./support/bench.ts";

const SPEC: JobSpec = {
  ...{ version: 1, requester: NOBODY, salt: ZERO_HASH, programId: ZERO_HASH, tasksRoot: ZERO_HASH, taskCount: 1n },
  ...{ batchSize: 1, limits: { steps: 1n, pages: 1n, outputBytes: 1n }, budget: 1n, taskFee: 1n, minStepPrice: 1n },
  ...{ maxStepPrice: 1n, rampSeconds: 0, replicas: 1, maxReplicas: 1, onNoQuorum: "refund", resolver: NOBODY },
  ...{ bond: 0n, auditRate: 0, commitTimeout: 1, challengeWindow: 1, postingDeadline: 1, terms: 1 },
  ...{ manifestDigest: ZERO_HASH, callback: NOBODY, project: ZERO_HASH, extension: ZERO_HASH },
};

/** What the compiler has to say of calls; nobody runs it. */
export function compiles(client: Client, unknown: unknown[], funding: Parameters<typeof fund>[1]): unknown[] {
  return [
    // Any array will do, also for a function that is only named at run time.
    readContract(client, "market", "credit", unknown),
    writeContract(client, "market", "fund", unknown, {}),
    writeContract(client, "market", "fund", [SPEC, "5"], {}),
    writeContract<"market">(client, "market", String(unknown[0]), unknown, {}),
    writeContract(client, "market", "fund", funding),
    // @ts-expect-error an amount is a whole number
    writeContract(client, "market", "fund", { spec: SPEC, amount: "5" }),
    // @ts-expect-error the amount is missing
    writeContract(client, "market", "fund", { spec: SPEC }),
    // @ts-expect-error there is no such function
    readContract(client, "market", "credits", []),
  ];
}

describe("calls of contracts", function () {
  this.timeout(120_000);

  const refused = (name: string, args: object): string => {
    try {
      encodeCall("market", name, args);
      return "";
    } catch (error) {
      return (error as Error).message;
    }
  };

  it("take arguments by name or in their order, and enums by their members", () => {
    const byName = encodeCall("market", "fund", { amount: 5n, spec: SPEC, signal: undefined });
    expect(encodeCall("market", "fund", [SPEC, 5n])).to.equal(byName);
    expect(encodeCall("market", "fund", [{ ...SPEC, onNoQuorum: 1 }, "5"])).to.equal(byName);
    expect(byName).to.include(encodeJobSpec(SPEC).slice(2));
    const [batch, slot, turn, position, index] = [0n, 0, 0, 0n, 0];
    const places = { spec: SPEC, batch, slot, turn, position, index };
    expect(encodeCall("disputeGame", "demand", { ...places, kind: "code" })).to.equal(
      encodeCall("disputeGame", "demand", [SPEC, batch, slot, turn, 2, position, index]),
    );
  });

  it("say which argument is wrong", () => {
    expect(refused("fund", { spec: SPEC })).to.equal("fund: amount is missing.");
    expect(refused("fund", [SPEC])).to.equal("fund: amount is missing.");
    expect(refused("fund", { spec: { ...SPEC, onNoQuorum: "retry" }, amount: 1n })).to.include("none of reopen,refund");
    expect(refused("fund", { spec: SPEC, amount: -1n })).to.equal("fund: amount is out of range: -1.");
    expect(refused("credit", { owner: "nobody" })).to.equal("credit: owner is out of range: nobody.");
  });

  it("have no parameter whose name is an option", () => {
    const options = ["signal", "block", "ref", "confirmations", "gasLimit", "maxFeePerGas", "simulate"];
    const names = Object.values(abis).flatMap((abi) =>
      abi.flatMap((item) => (item.type === "function" ? item.inputs.map(({ name }) => name) : [])),
    );
    expect(names.filter((name) => options.includes(name))).to.deep.equal([]);
  });

  it("read alike either way, and give the events of a node's own receipt", async () => {
    const bench = await Bench.start();
    try {
      const client = await bench.client(5);
      const { registry, market } = client.deployment;
      const owner = client.address as Address;
      const byName = await readContract(client, "registry", "marketCap", { owner, market });
      expect(byName).to.deep.equal(await readContract(client, "registry", "marketCap", [owner, market]));
      expect(byName).to.deep.equal(await getMarketCap(client, { owner }));
      const { receipt, events } = await approve(client, { spender: registry, amount: con("1") });
      expect(events.map(({ name }) => name)).to.deep.equal(["Approval"]);
      const own = await client.provider.getTransactionReceipt(receipt.hash);
      expect(own && eventsOf(client, "token", own)).to.deep.equal(events);
      expect(own && eventsOf(client, "market", own)).to.deep.equal([]);
    } finally {
      await bench.stop();
    }
  });
});
