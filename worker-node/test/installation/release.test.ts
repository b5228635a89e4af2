import { execFileSync } from "node:child_process";
import { createHash, generateKeyPairSync } from "node:crypto";
import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { inspect } from "node:util";
import { expect, use } from "chai";
import chaiAsPromised from "chai-as-promised";
import { zipSync } from "fflate";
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

  it("is unpacked for Windows from the ZIP file, or is the program itself", async () => {
    const program = Buffer.from("MZ and a program");
    const given = {
      "a.zip": zipSync({ "Start.cmd": Buffer.from("x"), "conun-worker.exe": program }),
      "b.exe": program,
    };
    for (const [name, bytes] of Object.entries(given)) {
      writeFileSync(join(folder, name), bytes);
      expect(readFileSync(await unpackProgram(join(folder, name), room, "win32")), name).to.deep.equal(program);
    }
    for (const bytes of [zipSync({ conun: program }), "PK, but torn", "text"]) {
      writeFileSync(join(folder, "other"), bytes);
      await expect(unpackProgram(join(folder, "other"), room, "win32")).to.be.rejectedWith("holds no program");
    }
  });

  it("sends the credentials in its URL only to that origin, and shows them in no error", async () => {
    const heard: string[] = [];
    const [own, other] = ["own", "other"].map((who) =>
      createServer(({ url = "", headers }, response) => {
        heard.push(`${who} ${url} ${atob(headers.authorization?.slice(6) ?? "")}`);
        if (url === "/missing") response.writeHead(404).end();
        else if (url === "/SHA256SUMS") response.writeHead(302, { location: `http://${hostOf(own)}/v1${url}` }).end();
        else if (who === "own" && url.endsWith(".gz"))
          response.writeHead(302, { location: `http://${hostOf(other)}${url}` }).end();
        else response.end(readFileSync(join(folder, "release", basename(decodeURIComponent(url)))));
      }),
    );
    const hostOf = (server) => `127.0.0.1:${server.address().port}`;
    for (const server of [own, other]) await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      await take(`http://kim:hunter%402@${hostOf(own)}/conun%201.tar.gz`);
      expect(heard).to.deep.equal([
        "own /SHA256SUMS kim:hunter@2",
        "own /v1/SHA256SUMS kim:hunter@2",
        "own /conun%201.tar.gz kim:hunter@2",
        "other /conun%201.tar.gz ",
      ]);
      for (const [password, said] of [
        ["hunter2", "answers 404"],
        ["hunter/2", "not a valid URL"],
      ]) {
        const error = await take(`http://kim:${password}@${hostOf(own)}/missing`, { sha256: "00" }).catch((e) => e);
        expect(inspect(error, { depth: 9 }))
          .to.include(said)
          .and.not.include("hunter");
      }
    } finally {
      for (const server of [own, other]) server.close();
    }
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
