// What a scheduled job leaves in a lab's storage, which every member can read.
import { randomBytes } from "node:crypto";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect } from "chai";
import { id } from "ethers";
import { accountClient } from "../../storage-node/test/local-files.ts";
import { testImage } from "../../test/lib/podman.ts";
import { filesOf, inputFilesOf } from "../src/files/file-list.ts";
import { readStoredFile } from "../src/files/stored-file.ts";
import { useInvitation } from "../src/http/invitations.ts";
import { stageFiles } from "../src/node/files/stage.ts";
import { uploadOutputs } from "../src/node/files/upload.ts";
import { fetchImageBlob } from "../src/node/images/fetch.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { JobUploads, withUploadedFiles } from "../src/node/scheduler/job-uploads.ts";
import { storageKeys } from "../src/node/scheduler/storage-keys.ts";
import { loadProgram } from "../src/requester/plan/program.ts";
import { decodeContainerProgram } from "../src/runtimes/container-program.ts";
import { keptUntil, Payloads } from "../src/scheduler/payloads.ts";
import { httpStorage } from "../src/storage/http/http-storage.ts";
import { Bench, failsWith } from "./storage/helpers.ts";

const MARK = "the diagnosis of patient 7";
const textOf = (bytes: number): Buffer => Buffer.alloc(bytes, MARK);

describe("the stored data of a scheduled job", function () {
  this.timeout(60_000);
  const bench = new Bench();
  const client = accountClient();
  const { signal } = new AbortController();
  let [service, storage, dataDir, image] = [];

  const uploadsOf = (user: string, isPrivate = false): JobUploads =>
    new JobUploads(storage, { validator: useInvitation(`https://lab.invalid/invite/${user}`), isPrivate });
  const storedBlocks = (): Buffer[] => globSync(`${dataDir}/blocks/*/*.data`).map((path) => readFileSync(path));
  const build = async () => loadProgram(await buildContainerProgram(undefined, { image, command: ["sh"] }), undefined);

  async function staged(content: Uint8Array) {
    const path = join(bench.folder(), "input");
    writeFileSync(path, content);
    const tasks = () => [{ files: { input: path } }];
    const { program, read } = await stageFiles({ client }, await build(), tasks, { fit: async (_, given) => given });
    const [task] = await Array.fromAsync(read());
    return { path, program, task, files: filesOf(inputFilesOf(task.args)) };
  }

  before(async () => {
    dataDir = bench.folder();
    service = await bench.service({ dataDir });
    storage = httpStorage({ url: service.url });
    image = await testImage(bench.folder(), ["sh"]);
  });
  afterEach("no block has plain text", () => expect(storedBlocks().filter((one) => one.includes(MARK))).to.be.empty);
  after(() => bench.clean());

  it("has an image that only the program's keys open", async () => {
    const program = await build();
    const built = decodeContainerProgram(program.bytes);
    const sent = decodeContainerProgram(await uploadsOf("ada").storeImage(program));
    for (const [at, blob] of [sent.config, ...sent.layers].entries()) {
      const plain = [built.config, ...built.layers][at];
      expect([blob.digest, await storage.has(plain.stored.cid)]).to.deep.equal([plain.digest, false]);
      await fetchImageBlob(blob, join(bench.folder(), "blob"), { storage });
    }
    const ofBob = decodeContainerProgram(await uploadsOf("bob").storeImage(program));
    expect(ofBob.layers[0].stored.cid).not.to.equal(sent.layers[0].stored.cid);
    const again = await uploadsOf("ada").storeImage(await build());
    expect(decodeContainerProgram(again)).to.deep.equal(sent);
  });

  it("stores an image once for jobs that share it, although the first of them is cancelled", async () => {
    const { publish, ...built } = await build();
    let calls = 0;
    const program = { ...built, publish: (...given) => ++calls && publish(...given) };
    const uploads = uploadsOf("eve");
    const cancelled = uploads.storeImage(program, AbortSignal.abort()).catch(() => "cancelled");
    const stored = await uploads.storeImage(program);
    expect([await cancelled, await uploads.storeImage(program), calls]).to.deep.equal(["cancelled", stored, 2]);
  });

  it("refuses the unencrypted image of a private job, instead of using keys that the server could derive", async () => {
    const refusal = await uploadsOf("ada", true)
      .storeImage(await build())
      .catch(({ message }) => message);
    expect(refusal).to.contain("must be encrypted");
  });

  it("has WebAssembly programs that share their engine's blocks only with those of the same user", async () => {
    const addedBy = async (user: string, script: string) => {
      const before = storedBlocks().length;
      const { encrypted } = await uploadsOf(user).encryptProgram(
        Buffer.concat([textOf(2_500_000), Buffer.from(script)]),
      );
      await storage.put(encrypted);
      return storedBlocks().length - before;
    };
    expect([await addedBy("ada", "1"), await addedBy("ada", "2"), await addedBy("bob", "1")]).to.deep.equal([4, 2, 4]);
  });

  for (const size of [40, 2_500_000]) {
    it(`has an input file of ${size} bytes under a CID that others cannot compute`, async () => {
      const { program, task, files } = await staged(textOf(size));
      const sentBy = async (user: string) => {
        const uploaded = await uploadsOf(user).storeFiles(program, files, signal);
        return filesOf(inputFilesOf(withUploadedFiles(task, uploaded).args))[0];
      };
      const file = await sentBy("ada");
      expect((await buffer(readStoredFile(file, { storage }))).equals(textOf(size))).to.equal(true);
      expect(await storage.has(files[0].cid)).to.equal(false);
      expect((await sentBy("bob")).cid).not.to.equal(file.cid);
      expect(await sentBy("ada")).to.deep.equal(file);
    });
  }

  it("refuses an input file that has changed since its task was made", async () => {
    const { path, program, files } = await staged(textOf(100));
    writeFileSync(path, randomBytes(100));
    await failsWith("STORAGE_BAD_INPUT", uploadsOf("ada").storeFiles(program, files, signal));
  });

  it("stores nothing more when an output becomes an input", async () => {
    const uploads = uploadsOf("ada");
    const { path, program, files } = await staged(textOf(1_500_000));
    const job = { jobId: id("job"), hint: "", storage, until: keptUntil() };
    const outputs = await uploadOutputs(client, job, [path], { keyOf: storageKeys(uploads.secret) });
    const blocks = storedBlocks().length;
    expect([...(await uploads.storeFiles(program, files, signal)).values()]).to.deep.equal(outputs);
    expect(storedBlocks().length).to.equal(blocks);
  });

  for (const size of [70_000, 2_500_000]) {
    it(`has a payload of ${size} bytes that only its message opens`, async () => {
      const payloads = new Payloads(storage);
      const encode = (head) => payloads.encode(head, textOf(size), signal);
      const message = await encode({ type: "input" });
      expect(textOf(size).equals((await payloads.decode("input", message, signal)).bytes)).to.equal(true);
      expect(await encode({ type: "input" })).not.to.deep.equal(message);

      const job = { type: "job", requester: client.address, outputBytes: 1, storesFiles: true };
      const describedBy = (user: string) => encode({ ...job, secret: uploadsOf(user).secret });
      expect(await describedBy("ada"))
        .to.deep.equal(await describedBy("ada"))
        .and.not.to.deep.equal(await describedBy("bob"));
    });
  }
});
