import { createDecipheriv, createHmac, hkdfSync, randomBytes } from "node:crypto";
import { inputRegion, toHex } from "@conun/vm";
import { concat, toBytes } from "@conun/vm/internal";
import { base64, bech32 } from "@scure/base";
import { Encrypter } from "age-encryption";
import { expect } from "chai";
import { Wallet } from "ethers";
import { AccountKey, accountKeyOf, stableAccountKeyOf } from "../src/private/account-key.ts";
import { decryptBlob, encryptBlob, encryptedBlobSize } from "../src/private/blobs.ts";
import { paddedLength } from "../src/private/cipher.ts";
import { createEnvelope, isPublicKey, openEnvelope } from "../src/private/envelope.ts";
import { PrivateJob, privateProgramId } from "../src/private/private-job.ts";
import { isPrivate, RESULT_OVERHEAD_BYTES, roundSteps } from "../src/private/spec.ts";
import { TaskCipher } from "../src/private/tasks.ts";
import { encodeExtension } from "../src/protocol/extension.ts";
import { NOBODY, ZERO_HASH } from "../src/protocol/primitives.ts";

const MIB = 2 ** 20;
const word = (byte) => toHex(new Uint8Array(32).fill(byte));
const account = (byte) => toHex(new Uint8Array(20).fill(byte));
const text = (value) => new TextEncoder().encode(value);
const collect = async (pieces) => concat(await Array.fromAsync(pieces));
const failureOf = (promise) =>
  promise.then(
    () => expect.fail("it succeeded"),
    (error) => error,
  );

describe("private jobs: tasks", () => {
  const limits = { steps: 10_000n, pages: 16n, outputBytes: 1_000n };
  const result = { kind: "trapped", code: 3, steps: 1_234n, output: text("diagnosis") };
  let cipher: TaskCipher;
  before(async () => {
    cipher = await TaskCipher.of(word(1));
  });

  it("follows the documented format", async () => {
    const key = (label) => Buffer.from(hkdfSync("sha256", toBytes(word(1)), "", `conun/v1/private/${label}`, 32));
    const { output, ...leaf } = await cipher.encryptResult(7, result, limits);
    const context = Buffer.from("02000000000000000700000000000000", "hex");
    const decipher = createDecipheriv("aes-256-gcm", key("data"), output.subarray(0, 12));
    decipher.setAAD(context).setAuthTag(output.subarray(-16));
    const plain = Buffer.concat([decipher.update(output.subarray(12, -16)), decipher.final()]);
    const header = Buffer.from("0100000003000000d2040000000000000900000000000000", "hex");
    expect(plain).to.deep.equal(Buffer.concat([header, result.output], 256));
    const mac = createHmac("sha256", key("nonce")).update(context).update(plain).digest();
    expect(toHex(output.subarray(0, 12))).to.equal(toHex(mac.subarray(0, 12)));
    expect(leaf).to.deep.equal({ kind: "halted", code: 0, steps: 1_280n });
  });

  it("gives equal results equal bytes, and different ones different nonces", async () => {
    const other = await TaskCipher.of(word(1));
    const first = await cipher.encryptResult(0, result, limits);
    expect(await other.encryptResult(0, result, limits)).to.deep.equal(first);
    const variants = [{}, { code: 4 }, { kind: "halted" }, { steps: 1_235n }, { output: text("diagnosiz") }];
    const all = await Promise.all(variants.map((change) => cipher.encryptResult(0, { ...result, ...change }, limits)));
    all.push(await cipher.encryptResult(1, result, limits));
    expect(new Set(all.map(({ output }) => toHex(output.subarray(0, 12)))).size).to.equal(all.length);
  });

  it("decrypts only for the same key, task and direction, and the billed steps", async () => {
    const published = await cipher.encryptResult(5, result, limits);
    expect(await cipher.decryptResult(5, published, limits)).to.deep.equal(result);
    const region = inputRegion({ stdin: text("scan"), args: ["a"], seed: word(9) });
    const input = await cipher.encryptInput(5, region);
    expect(await cipher.decryptInput(5, inputRegion(input))).to.deep.equal(region);

    expect(await cipher.decryptResult(6, published, limits)).to.equal(undefined);
    expect(await (await TaskCipher.of(word(2))).decryptResult(5, published, limits)).to.equal(undefined);
    for (const change of [{ output: input.stdin }, { output: new Uint8Array(3) }, { steps: limits.steps }]) {
      expect(await cipher.decryptResult(5, { ...published, ...change }, limits)).to.equal(undefined);
    }
    expect((await failureOf(cipher.decryptInput(6, inputRegion(input)))).code).to.equal("STORAGE_CORRUPT");
    const reflected = inputRegion({ stdin: published.output });
    expect((await failureOf(cipher.decryptInput(5, reflected))).code).to.equal("STORAGE_CORRUPT");
  });

  it("keeps the largest result within the job's limits", async () => {
    const output = new Uint8Array(Number(limits.outputBytes) - RESULT_OVERHEAD_BYTES).fill(1);
    const largest = { ...result, steps: limits.steps, output };
    const published = await cipher.encryptResult(0, largest, limits);
    expect([published.output.length, published.steps]).to.deep.equal([1_000, limits.steps]);
    expect(await cipher.decryptResult(0, published, limits)).to.deep.equal(largest);
  });

  it("pads lengths and rounds steps", () => {
    const lengths = [0, 256, 257, 4_096, 4_097, 10_000_000];
    expect(lengths.map(paddedLength)).to.deep.equal([256, 256, 512, 4_096, 4_352, 10_223_616]);
    expect([0n, 15n, 17n, 1_024n, 1_025n].map(roundSteps)).to.deep.equal([0n, 15n, 18n, 1_024n, 1_152n]);
  });
});

describe("private jobs: blobs", () => {
  it("round-trips every size, however the streams are cut", async () => {
    for (const size of [0, 1, MIB - 28, MIB - 27, 2 * MIB + 5]) {
      const blob = { key: word(3), size };
      const plain = randomBytes(size);
      const stored = await collect(encryptBlob(blob, [plain]));
      const cut = (bytes) => [bytes.subarray(0, 1), bytes.subarray(1, 70_000), bytes.subarray(70_000)];
      expect(stored.length).to.equal(encryptedBlobSize(size));
      expect(Buffer.compare(await collect(encryptBlob(blob, cut(plain))), stored)).to.equal(0);
      expect(Buffer.compare(await collect(decryptBlob(blob, cut(stored))), plain)).to.equal(0);
    }
  });

  it("refuses another key, and changed, reordered, missing or additional bytes", async () => {
    const blob = { key: word(3), size: 2 * MIB };
    const [a, b, c] = await Array.fromAsync(encryptBlob(blob, [randomBytes(blob.size)]));
    const changed = b.map((byte, at) => (at === 100 ? byte ^ 1 : byte));
    for (const source of [[a, changed, c], [b, a, c], [a, b], [a, b, c, c], []]) {
      expect((await failureOf(collect(decryptBlob(blob, source)))).code).to.equal("STORAGE_CORRUPT");
    }
    expect((await failureOf(collect(decryptBlob({ ...blob, key: word(4) }, [a, b, c])))).code).to.equal(
      "STORAGE_CORRUPT",
    );
    expect((await failureOf(collect(encryptBlob(blob, [a])))).code).to.equal("STORAGE_BAD_INPUT");
  });
});

describe("private jobs: keys and envelope", () => {
  const market = account(7);
  const clientOf = (signer, address = signer.address) => ({
    signer,
    address,
    tx: {},
    chainId: 1,
    deployment: { market },
  });

  it("derives the same keys from a wallet on any machine, and others from another wallet", async () => {
    const [here, there, other] = await Promise.all(
      [1, 1, 2].map((n) => stableAccountKeyOf(clientOf(new Wallet(word(n))))),
    );
    expect(here.publicKey).to.equal(there.publicKey).and.not.equal(other.publicKey);
    expect(await here.blobKey("sha256:a"))
      .to.equal(await there.blobKey("sha256:a"))
      .and.not.be.oneOf([await other.blobKey("sha256:a"), await here.blobKey("sha256:b")]);
  });

  it("refuses an account without a private key, and a signer whose signatures vary", async () => {
    const wallet = new Wallet(word(1));
    const contract = await failureOf(accountKeyOf(clientOf(wallet, account(5))));
    expect(contract.code).to.equal("ENCRYPTION_KEY_UNAVAILABLE");
    const { secp256k1 } = await import("@noble/curves/secp256k1.js");
    const { TypedDataEncoder } = await import("ethers");
    const signTypedData = async (...data) => {
      const options = { prehash: false, extraEntropy: true, format: "recovered" };
      const signature = secp256k1.sign(toBytes(TypedDataEncoder.hash(...data)), toBytes(word(1)), options);
      return toHex(concat([signature.subarray(1), Uint8Array.of(27 + signature[0])]));
    };
    const varying = await failureOf(stableAccountKeyOf(clientOf({ signTypedData }, wallet.address)));
    expect(varying.message).to.contain("differently each time");
  });

  it("accepts only public keys that can be encrypted to", async () => {
    const { publicKey } = await AccountKey.fromSeed(text("member"));
    const texts = [publicKey, "", "age1x", bech32.encodeFromBytes("age", new Uint8Array(32))];
    expect(await Promise.all(texts.map(isPublicKey))).to.deep.equal([true, false, false, false]);
  });

  it("opens for its readers and its own job only", async () => {
    const [member, late] = [1, 2].map((n) => clientOf(new Wallet(word(n))));
    const { publicKey } = await accountKeyOf(member);
    const program = { id: word(4), key: word(5), size: 3 };
    const spec = {
      ...{ version: 2, requester: account(1), salt: word(1), programId: await privateProgramId(program.key) },
      ...{ tasksRoot: word(2), taskCount: 1n, batchSize: 1, limits: { steps: 9n, pages: 1n, outputBytes: 152n } },
      ...{ budget: 1n, taskFee: 0n, minStepPrice: 0n, maxStepPrice: 0n, rampSeconds: 0, replicas: 1, maxReplicas: 1 },
      ...{ onNoQuorum: "refund", resolver: NOBODY, bond: 0n, auditRate: 0, commitTimeout: 1, challengeWindow: 1 },
      ...{ postingDeadline: 1, terms: 1, manifestDigest: word(3), callback: NOBODY, project: ZERO_HASH },
      extension: encodeExtension({ pool: 1 }),
    };
    const job = { chainId: 1, market, spec };
    const secrets = { key: word(6), program, name: "trial", description: "", mediaType: "text/csv" };
    const envelope = await createEnvelope(job, secrets, [publicKey]);
    const opened = await PrivateJob.open(member, spec, { envelope });
    expect(opened.labels.name).to.equal("trial");
    expect([isPrivate(spec), isPrivate(opened.plainSpec)]).to.deep.equal([true, false]);
    expect(opened.plainSpec.limits.outputBytes).to.equal(100n);
    expect((await failureOf(PrivateJob.open(late, spec, { envelope }))).code).to.equal("JOB_PRIVATE");

    const content = JSON.parse(
      Buffer.from(await (await accountKeyOf(member)).decrypt(base64.decode(envelope))).toString(),
    );
    const description = "Sealed tasks: 0x0123456789=5";
    const sealInVersion = async (version) => {
      const encrypter = new Encrypter();
      encrypter.addRecipient(publicKey);
      const file = await encrypter.encrypt(
        JSON.stringify({ ...content, version, secrets: { ...secrets, description } }),
      );
      return (await PrivateJob.open(member, spec, { envelope: base64.encode(file) })).labels.seal;
    };
    expect([await sealInVersion(1), await sealInVersion(2)]).to.deep.equal([[["0x0123456789", 5]], undefined]);

    const specs = [{ requester: account(2) }, { programId: word(8) }, { tasksRoot: word(8) }, { bond: 1n }];
    const others = [
      ...[...specs, { extension: encodeExtension({ pool: 2 }) }].map((change) => ({ spec: { ...spec, ...change } })),
      ...[{ chainId: 2 }, { market: account(8) }],
    ];
    for (const change of others) {
      const { message } = await failureOf(openEnvelope({ ...job, ...change }, envelope, await accountKeyOf(member)));
      expect(message).to.contain("made for another");
    }
    for (const [change, reason] of [
      [{ resolver: account(3) }, "names a resolver"],
      [{ extension: ZERO_HASH }, "names no pool"],
    ]) {
      const unsafe = { ...job, spec: { ...spec, ...change } };
      const own = await createEnvelope(unsafe, secrets, [publicKey]);
      expect((await failureOf(PrivateJob.open(member, unsafe.spec, { envelope: own }))).message).to.contain(reason);
    }
  });
});
