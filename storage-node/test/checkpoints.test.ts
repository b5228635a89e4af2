import { decodeInputsChunk, httpStorage, publishOutputs } from "@conun/sdk/storage";
import { toHex } from "@conun/vm";
import { checkpointParts, resumeInput } from "@conun/vm/internal";
import { expect } from "chai";
import { id, Wallet } from "ethers";
import { mayReceiveKey } from "../../sdk/src/requester/segments/key.ts";
import { resumeOutput } from "../../sdk/src/storage/outputs/resume.ts";
import { Bench, failsWith, noise } from "../../sdk/test/storage/helpers.ts";
import { CHECKPOINT_MAGIC, TRAILER } from "../../vm/src/formats/checkpoint.ts";

const MIB = 2 ** 20;
const TOKEN = "secret";
const bench = new Bench();
after(() => bench.clean());

function checkpoint(length: number): Uint8Array {
  const bytes = noise(length, length);
  const trailer = new DataView(bytes.buffer, length - 8 * TRAILER.length);
  const words = { length: BigInt(length), magic: CHECKPOINT_MAGIC };
  for (const [at, name] of TRAILER.entries()) trailer.setBigUint64(8 * at, words[name] ?? 0n, true);
  return bytes;
}

async function bundleOf(storage, outputs: readonly Uint8Array[]): Promise<string> {
  const results = outputs.map((output) => ({ kind: "halted" as const, code: 0, steps: 1n, output }));
  return (await publishOutputs({ firstTask: 0, results }, storage)).cid;
}

describe("checkpoints that become inputs", () => {
  let url: string;
  let storage: ReturnType<typeof httpStorage>;
  const storedBytes = async (): Promise<number> => (await (await fetch(`${url}/v0/status`)).json()).bytes;
  before(async () => {
    ({ url } = await bench.service({ token: TOKEN }));
    storage = httpStorage({ url, token: TOKEN });
  });

  it("are the input that resumes them, also where the service lacks the route", async () => {
    const outputs = [64, 4096, 4097, MIB, MIB + 33].map(checkpoint);
    const bundle = await bundleOf(storage, outputs);
    const older = (target, request) => fetch(target.replace("v0/checkpoints", "v0/nothing"), request);
    for (const service of [storage, httpStorage({ url, token: TOKEN, fetch: older })]) {
      for (const [position, output] of outputs.entries()) {
        const { cid, size, parts } = await resumeOutput(service, { bundle, position }, {});
        const chunk = await storage.get(cid);
        expect([size, parts]).to.deep.equal([chunk.length, toHex(checkpointParts(output))]);
        expect(decodeInputsChunk(chunk).map((region) => Buffer.compare(region, resumeInput(output)))).to.deep.equal([
          0,
        ]);
      }
    }
  });

  it("share their blocks with the bundle, and outlive it", async () => {
    const output = checkpoint(6 * MIB + 5);
    const bundle = await bundleOf(storage, [output]);
    const before = await storedBytes();
    const { cid } = await resumeOutput(storage, { bundle, position: 0 }, {});
    expect((await storedBytes()) - before).to.be.below(1.1 * MIB);
    await storage.unpin(bundle);
    expect(Buffer.compare(decodeInputsChunk(await storage.get(cid))[0], resumeInput(output))).to.equal(0);
  });

  it("need the token, a bundle and one of its positions", async () => {
    const bundle = await bundleOf(storage, [checkpoint(100)]);
    await failsWith("STORAGE_DENIED", httpStorage({ url }).resumeOutput({ bundle, position: 0 }));
    await failsWith("STORAGE_BAD_INPUT", storage.resumeOutput({ bundle, position: 1 }));
    await failsWith("STORAGE_BAD_INPUT", storage.resumeOutput({ bundle, position: -1 }));
    const { cid } = await storage.put(noise(100, 1));
    await failsWith("STORAGE_CORRUPT", storage.resumeOutput({ bundle: cid, position: 0 }));
  });
});

describe("run keys", () => {
  const run = { jobId: id("job"), fromBlock: 0, key: Wallet.createRandom().privateKey };

  it("go only over TLS, to this machine, or to the client's own validator", () => {
    const rpc = { health: () => [{ url: "http://validator.example:8600/rpc" }] };
    const [own, foreign] = [
      { deployment: { members: "0x01" }, rpc },
      { deployment: {}, rpc },
    ];
    const allowed = (client) =>
      [
        "https://storage.example",
        "http://127.0.0.1:8550",
        "http://validator.example:8600/storage",
        "http://validator.example:8601/storage",
        "http://127.0.0.1.example",
      ].map((url) => mayReceiveKey(client, url));
    expect(allowed(own)).to.deep.equal([true, true, true, false, false]);
    expect(allowed(foreign)).to.deep.equal([true, true, false, false, false]);
  });

  it("are not sent to a service without a relay, or one that may not receive them", async () => {
    const methods: string[] = [];
    const watched = (target, request) => {
      methods.push(request.method);
      return fetch(target, request);
    };
    const [plain, relay] = await Promise.all([bench.service(), bench.service({ relay: () => expect.fail("asked") })]);
    expect(await httpStorage({ url: plain.url, fetch: watched }).relayRun(run, { mayReceive: () => true })).to.equal(
      false,
    );
    expect(await httpStorage({ url: relay.url, fetch: watched }).relayRun(run, { mayReceive: () => false })).to.equal(
      false,
    );
    expect(methods).to.deep.equal(["GET"]);
  });

  it("need the service's token, and never appear in a refusal", async () => {
    const { url } = await bench.service({ token: TOKEN, relay: () => ({ rpc: "no address" }) });
    const hand = (token, key) => httpStorage({ url, token }).relayRun({ ...run, key }, { mayReceive: () => true });
    const refusals = [
      await failsWith("STORAGE_DENIED", hand(undefined, run.key)),
      await failsWith("STORAGE_BAD_INPUT", hand(TOKEN, `${run.key}0`)),
      await failsWith("STORAGE_DENIED", hand(TOKEN, `0x${"f".repeat(64)}`)),
    ];
    expect(refusals.map(({ message }) => message).join()).to.not.match(/[0-9a-f]{40}/);
  });
});
