import { MAX_CHECKPOINT_BYTES } from "@conun/vm/internal";
import { expect } from "chai";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { trustedPoolIn } from "../src/access/trust.ts";
import { chainTime } from "../src/client/time.ts";
import { claim, commit, NOBODY } from "../src/index.ts";
import { encodeExtension } from "../src/protocol/extension.ts";
import { Settling } from "../src/requester/settle/settling.ts";
import { streamOfSalt } from "../src/requester/track/stream-link.ts";
import { poolScene } from "./support/pool-scene.ts";
import { inTrustedLab } from "./support/trusted-lab.ts";

useSimulation();

describe("the rules of a trusted lab", () => {
  it("cover its pool, and jobs with fraud proofs that name none, but no replicas or segments", () => {
    const poolOf = ({ pool = 0, trusted = true, outputBytes = 1, ...changes }) => {
      const spec = { resolver: `0x${"1".repeat(40)}`, replicas: 1, batchSize: 1, limits: { outputBytes }, ...changes };
      return trustedPoolIn({ trusted, pool: { id: 3 } }, { ...spec, extension: encodeExtension({ pool }) });
    };
    expect([{}, { pool: 3 }, { pool: 3, resolver: NOBODY }].map(poolOf)).to.eql([3, 3, 3]);
    const others = { trusted: false, pool: 4, resolver: NOBODY, replicas: 2, outputBytes: MAX_CHECKPOINT_BYTES };
    for (const [name, value] of Object.entries(others)) expect(poolOf({ [name]: value }), name).to.equal(undefined);
  });
});

describe("the salt of a stream's job", () => {
  it("still names its stream if it has the channel of 0.3.0", () => {
    const id = "a".repeat(20);
    expect(streamOfSalt(`0x73747265616d${id}bbbbbbbb00000000002a${"c".repeat(12)}`)).to.eql({ id, at: 42 });
  });
});

describe("the committed batches of a market job", function () {
  this.timeout(120_000);
  const scene = poolScene({ relay: () => ({ rpc: scene.bench.anvil.url, deployment: scene.bench.deployment }) });
  const operators = () => scene.workers.map(({ operator }) => operator);
  const claimFirst = ({ spec }) => claim(operators()[0], { spec, claims: [{ batch: 0n, slot: 0 }] });

  describe("in a trusted lab", () => {
    inTrustedLab(scene);

    it("are not probed for settlement on a validators' chain until their window may be over", async () => {
      const job = await scene.post([{}], 1, { batchSize: 1 });
      const before = await job.state();
      await claimFirst(job);
      const commits = [{ batch: 0n, slot: 0, commitment: `0x${"1".repeat(64)}` }];
      await commit(operators()[0], { jobId: job.id, commits });
      const state = await job.state();
      let probes = 0;
      const call = (request) => job.client.provider.call(request).finally(() => probes++);
      const client = { ...job.client, provider: { call }, deployment: { ...job.client.deployment, members: NOBODY } };
      const now = await chainTime(job.client);
      const settling = new Settling(client, {});
      const probesAfter = (seconds) =>
        settling.moveOn({ ...state, blockHash: `${seconds}` }, now + seconds).then(() => probes);
      await settling.moveOn(before, now);
      const { challengeWindow } = job.spec;
      expect([await probesAfter(0), await probesAfter(challengeWindow)]).to.eql([0, 0]);
      expect(await probesAfter(challengeWindow + 5)).to.equal(1);
      await new Settling(client, {}).moveOn(state, now);
      expect(probes, "at a first look").to.equal(2);
    });
  });
});
