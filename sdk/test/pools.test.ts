import { poolsAddressOf } from "@conun/contracts/internal";
import { expect } from "chai";
import { hexlify, toUtf8Bytes } from "ethers";
import { Hand } from "../../test/lib/dispute/hand.ts";
import { Market } from "../../test/lib/market.ts";
import {
  type Address,
  acceptPool,
  addPoolMember,
  type Client,
  con,
  createPool,
  findPool,
  getAllotmentOf,
  getPoolMembers,
  getPoolsContract,
  getPoolWorkers,
  getWorkerProfile,
  isPoolMember,
  listPools,
  offerPool,
  removePoolMember,
  revoke,
  setWorkerProfile,
  writeContract,
} from "../src/index.ts";
import { encodeExtension, lotteryBlocksOf } from "../src/protocol/index.ts";

const codeOf = (promise: Promise<unknown>) => promise.then(() => "no error").catch((error) => error.code);
const PROFILE = {
  publicKey: "a2V5",
  containers: {
    platform: "linux/amd64",
    threads: 8,
    memory: 2 ** 34,
    disk: 2 ** 36,
    inputs: 2 ** 33,
    gpus: [{ model: "A100", memory: 2 ** 35 }],
  },
};

describe("worker pools", function () {
  this.timeout(120_000);
  let market: Market;
  let manager: Client;
  let ann: Hand;
  let bob: Hand;

  before(async () => {
    market = await Market.open();
    manager = (await market.requester(con("1"))).client;
    ann = await Hand.hire(market, con("10"));
    bob = await Hand.hire(market, con("10"));
  });
  after(async () => {
    await market?.stop();
    market?.remove();
  });

  it("are kept by the contract that deployment tools expect", async () => {
    expect((await getPoolsContract(manager)).address).to.equal(poolsAddressOf(market.deployment.market));
  });

  it("are found by number, or by name among the signer's own", async () => {
    expect((await createPool(bob.client, { name: "lab", members: [bob.address] })).pool).to.equal(1);
    expect(await codeOf(findPool(manager, { pool: "lab" })), "a stranger's name").to.equal("POOL_UNKNOWN");
    expect((await createPool(manager, { name: "lab" })).pool).to.equal(2);
    const own = { id: 2, name: "lab", manager: manager.address, nextManager: undefined, memberCount: 0 };
    for (const pool of ["lab", "2", 2]) expect(await findPool(manager, { pool })).to.deep.equal(own);
    expect(await findPool(manager, { pool: "lab", manager: bob.address })).to.include({ id: 1 });
    expect(await codeOf(findPool({ ...manager, address: undefined }, { pool: "lab" }))).to.equal("POOL_UNKNOWN");
    expect(await codeOf(findPool(manager, { pool: 3 }))).to.equal("POOL_UNKNOWN");
    expect(await codeOf(getPoolMembers(manager, { pool: 3 }))).to.equal("POOL_UNKNOWN");
    expect(await codeOf(createPool(manager, { name: "lab" }))).to.equal("POOL_NAME_TAKEN");
  });

  it("refuse malformed names and numbers before anything is sent", async () => {
    for (const pool of [0, "0", -1, 1.5, 2 ** 32, "", "Lab", "1lab", "lab\n", "a".repeat(33), ann.address]) {
      expect(await codeOf(findPool(manager, { pool })), String(pool)).to.equal("ARGUMENT_INVALID");
    }
    expect(await codeOf(createPool(manager, { name: "7" }))).to.equal("ARGUMENT_INVALID");
    expect(await codeOf(addPoolMember(manager, { pool: 2, owner: "0x12" }))).to.equal("ARGUMENT_INVALID");
  });

  it("have members that only the manager adds", async () => {
    expect(await codeOf(addPoolMember(bob.client, { pool: 2, owner: bob.address }))).to.equal("NOT_POOL_MANAGER");
    await addPoolMember(manager, { pool: "lab", owner: [ann.address, bob.address] });
    expect(await getPoolMembers(manager, { pool: "lab" })).to.have.members([ann.address, bob.address]);
    await removePoolMember(manager, { pool: "lab", owner: bob.address });
    expect(await isPoolMember(manager, { pool: 2, owner: ann.address })).to.equal(true);
    expect(await isPoolMember(manager, { pool: 2, owner: bob.address })).to.equal(false);
    const ids = async (filter: object) => (await listPools(manager, filter)).map(({ id }) => id);
    expect(await ids({})).to.deep.equal([1, 2]);
    expect(await ids({ member: ann.address, limit: 1 })).to.deep.equal([2]);
    expect(await ids({ manager: bob.address })).to.deep.equal([1]);
    expect([await ids({ limit: 1 }), await ids({ from: 2 }), await ids({ from: 3 })]).to.deep.equal([[1], [2], []]);
  });

  it("list the valid profiles of their members' authorised workers", async () => {
    const workers = () => getPoolWorkers(manager, { pool: 2 });
    for (const { client } of [ann, bob]) await setWorkerProfile(client, { profile: PROFILE });
    expect(await workers()).to.deep.equal([{ owner: ann.address, operator: ann.address, profile: PROFILE }]);
    expect(await getWorkerProfile(manager, { operator: bob.address })).to.deep.equal(PROFILE);
    expect(await codeOf(setWorkerProfile(manager, { profile: {} }))).to.equal("OPERATOR_WITHOUT_OWNER");
    const large = { containers: { ...PROFILE.containers, gpus: Array(40).fill(PROFILE.containers.gpus[0]) } };
    expect(await codeOf(setWorkerProfile(ann.client, { profile: large }))).to.equal("ARGUMENT_INVALID");

    const contract = await getPoolsContract(manager);
    for (const profile of ["0xff", hexlify(toUtf8Bytes(JSON.stringify({ publicKey: "\u001b[2J" })))]) {
      await writeContract(ann.client, contract, "setProfile", { profile });
      expect(await workers(), profile).to.deep.equal([]);
    }
    await setWorkerProfile(ann.client, { profile: {} });
    expect(await workers()).to.have.length(1);
    const scope = market.deployment.disputeGame;
    await revoke(ann.client, { allotmentId: await getAllotmentOf(manager, { operator: ann.address, market: scope }) });
    expect(await workers()).to.deep.equal([]);
  });

  it("change their manager only when the new one accepts", async () => {
    await offerPool(manager, { pool: "lab", to: ann.address });
    expect(await codeOf(findPool(ann.client, { pool: "lab" }))).to.equal("POOL_UNKNOWN");
    await acceptPool(ann.client, { pool: 2 });
    expect(await findPool(ann.client, { pool: "lab" })).to.include({ id: 2, manager: ann.address as Address });
    expect(await codeOf(findPool(manager, { pool: "lab" }))).to.equal("POOL_UNKNOWN");
  });

  it("are refused on a market of version 1", async () => {
    const old: Client = { ...manager, deployment: { ...manager.deployment, isOutdated: true } };
    for (const call of [listPools(old), findPool(old, { pool: 1 }), createPool(old, { name: "new" })].map(codeOf)) {
      expect(await call).to.equal("POOLS_UNSUPPORTED");
    }
  });

  it("have no lottery", () => {
    const blocks = (pool: number) => lotteryBlocksOf({ extension: encodeExtension({ pool }) }, { lotteryBlocks: 64 });
    expect([blocks(0), blocks(1)]).to.deep.equal([64, 0]);
  });
});
