import { execFileSync } from "node:child_process";
import { createHash, generateKeyPairSync } from "node:crypto";
import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { expect, use } from "chai";
import chaiAsPromised from "chai-as-promised";
import { writeSums } from "../../../scripts/release/sums.ts";
import { type Demands, obtainRelease } from "../../src/installation/update/release.ts";
import { unpackProgram } from "../../src/installation/update/unpack.ts";

use(chaiAsPromised);

describe("a release that is about to be installed", () => {
  let folder: string;
  let archive: string;
  let room: string;
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const pem = privateKey.export({ type: "pkcs8", format: "pem" }) as string;
  const take = (source: string, demands: Demands = {}) =>
    obtainRelease(source, room, demands, new AbortController().signal);

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-release-"));
    room = join(folder, "room");
    archive = join(folder, "release", "conun 1.tar.gz");
    mkdirSync(join(folder, "release"));
    writeFileSync(archive, "an archive");
    writeSums(join(folder, "release"), pem);
    mkdirSync(room);
    writeFileSync(join(folder, "key.pem"), publicKey.export({ type: "spki", format: "pem" }));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("has the digest beside it, or the one that is given", async () => {
    expect(await take(archive)).to.deep.equal({ archive, proof: "digest beside it" });
    const sha256 = createHash("sha256").update("an archive").digest("hex").toUpperCase();
    rmSync(join(folder, "release", "SHA256SUMS"));
    expect((await take(archive, { sha256 })).proof).to.equal("digest given");
    await expect(take(archive)).to.be.rejectedWith("SHA256SUMS cannot be read");
    writeFileSync(archive, "another archive");
    await expect(take(archive, { sha256 })).to.be.rejectedWith(/has the digest .*, not /);
    await expect(take(join(folder, "nothing"), { sha256 })).to.be.rejectedWith("cannot be read");
  });

  it("is signed by the key that is named", async () => {
    const signedBy = join(folder, "key.pem");
    expect((await take(archive, { signedBy })).proof).to.equal("signature");
    writeFileSync(archive, "another archive");
    writeSums(join(folder, "release"));
    await expect(take(archive, { signedBy })).to.be.rejectedWith("not a signature of SHA256SUMS by the key");
  });

  it("is unpacked where the archive has the program under two names, as for Windows", async () => {
    const content = join(folder, "content");
    mkdirSync(content);
    writeFileSync(join(content, "conun-worker.exe"), "a program");
    linkSync(join(content, "conun-worker.exe"), join(content, "conun.exe"));
    const made = join(folder, "windows.tar.gz");
    execFileSync("tar", ["-C", content, "--sort=name", "-czf", made, "."]);
    expect(readFileSync(await unpackProgram(made, room, "win32"), "utf8")).to.equal("a program");
    await expect(unpackProgram(made, room, "linux")).to.be.rejectedWith("holds no program for this system");
  });

  it("comes over the web with what lies beside it, and never unprotected", async () => {
    const server: Server = createServer((request, response) => {
      const name = basename(decodeURIComponent(request.url ?? ""));
      if (name === "moved") response.writeHead(302, { location: "http://release.example/conun.tar.gz" }).end();
      else response.end(readFileSync(join(folder, "release", name)));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      const found = await take(`${origin}/v1/conun%201.tar.gz`, { signedBy: join(folder, "key.pem") });
      expect(readFileSync(found.archive, "utf8")).to.equal("an archive");
      await expect(take(`${origin}/moved`, { sha256: "00" })).to.be.rejectedWith(
        "http://release.example/conun.tar.gz is not https",
      );
    } finally {
      server.close();
    }
  });
});
