import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { mkdir, mkdtemp, readdir, readFile, realpath, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { expect } from "chai";
import { encryptKeystoreJsonSync, Wallet } from "ethers";
import { writeAtomic } from "../src/node/atomic.ts";
import { firstLine } from "../src/node/first-line.ts";
import { ESBUILD_DIGESTS, ESBUILD_VERSION } from "../src/node/scripts/esbuild.ts";
import { readFiles } from "../src/node/scripts/folder.ts";
import { bundled } from "../src/node/scripts/javascript.ts";
import { reviewBundle, reviewSources } from "../src/node/upload/sources.ts";
import { SecretScan } from "../src/scripts/secrets.ts";

const pair = generateKeyPairSync("ed25519");
const PRIVATE_KEY = pair.privateKey.export({ type: "pkcs8", format: "pem" });
const TOKEN = `ghp_${"a1".repeat(18)}`;

describe("local files", () => {
  let folder: string;
  let notices: string[];
  const following = { onNotice: (text) => notices.push(text) };
  const path = (...parts) => join(folder, ...parts);
  const write = async (files) => {
    for (const [name, content] of Object.entries(files)) {
      await mkdir(dirname(path(name)), { recursive: true });
      await writeFile(path(name), content);
    }
  };
  beforeEach(async () => {
    folder = await realpath(await mkdtemp(join(tmpdir(), "conun-upload-")));
    notices = [];
  });
  afterEach(() => rm(folder, { recursive: true }));

  it("give their first line also in UTF-16, wherever a chunk ends", async () => {
    const bytes = Buffer.from("\uFEFFhttps://한\nmore", "utf16le");
    const stream = Readable.from([...bytes].map((byte) => Buffer.of(byte)));
    expect(await firstLine(stream, new AbortController().signal)).to.equal("https://한");
  });

  it("are bundled, in the single executable, by the program of the esbuild that is built into it", async () => {
    const lock = await readFile(new URL("../../pnpm-lock.yaml", import.meta.url), "utf8");
    expect(ESBUILD_VERSION).to.equal((await import("esbuild")).version);
    for (const [host, digest] of Object.entries(ESBUILD_DIGESTS))
      expect(
        lock.includes(`${host}@${ESBUILD_VERSION}':\n    resolution: {integrity: sha512-${digest}}`),
        host,
      ).to.equal(true);
  });

  describe("likely secrets", () => {
    const kindOf = (name, content = "") => new SecretScan().check(name, Buffer.from(content));

    it("are recognized by name", () => {
      const names = [".env", "a/.env.local", "prod.env", "id_rsa", "a\\.ssh\\config", ".aws/config", ".git/HEAD"];
      for (const name of [...names, ".npmrc", "credentials.json", "server.p12", "UTC--2024-01-01T00--ab", ".netrc"]) {
        expect(kindOf(name), name).to.be.a("string");
      }
    });

    it("are recognized by content", () => {
      const { address, privateKey } = Wallet.createRandom();
      const contents = [
        [PRIVATE_KEY, "private key"],
        [JSON.stringify({ private_key: PRIVATE_KEY }), "private key"],
        [`PRIVATE_KEY = "${privateKey}"`, "private key"],
        [encryptKeystoreJsonSync({ address, privateKey }, "x", { scrypt: { N: 2 } }), "keystore"],
        [`user,AKIA${"IOSFODNN7EXAMPLE"}`, "AWS key"],
        [`token: ${TOKEN}`, "access token"],
      ];
      for (const [content, kind] of contents) expect(kindOf("notes.txt", content), content).to.equal(kind);
    });

    it("do not include ordinary data", () => {
      for (const name of [".env.example", "id_rsa.pub", "environment.csv", ".gitignore", "talk.key", "my.git/a"]) {
        expect(kindOf(name), name).to.equal(undefined);
      }
      const publicKey = pair.publicKey.export({ type: "spki", format: "pem" });
      const parser = 'if (line === "-----BEGIN PRIVATE KEY-----") return parse(line);';
      for (const content of [publicKey, parser, ">protein\nAKIAGLLKEVAKHMGSTPQW\n", `hash,0x${"ab".repeat(32)}`]) {
        expect(kindOf("data.pem", content), content).to.equal(undefined);
      }
    });
  });

  describe("packed with a program", () => {
    it("get one warning that names each secret, a folder once, and no content", async () => {
      await write({ ".env": "A=1", ".git/HEAD": "", ".git/config": "", "a/notes.txt": TOKEN, "a/data.csv": "1" });
      expect((await readFiles(folder, following)).size).to.equal(5);
      expect(notices).to.have.length(1);
      const named = `${path(".env")} (environment file), ${path(".git")} (version history), ${path("a/notes.txt")} (access token).`;
      expect(notices[0]).to.contain(`warning: possible secrets: ${named}`).and.not.contain(TOKEN);
      await readFiles(path("a/data.csv"), following);
      expect(notices).to.have.length(1);
      await readFiles(path(".env"), following);
      expect(notices[1]).to.contain(`${path(".env")} (environment file).`);
    });

    const refusals = {
      "a link out of the folder": [() => symlink("../outside", path("in/x")), /x is a link out of the folder/],
      "a link to the parent folder": [() => symlink("..", path("in/x")), /x is a link out of the folder/],
      "a broken link": [() => symlink("missing", path("in/x")), /x is a broken link/],
      "a named pipe": [() => execFileSync("mkfifo", [path("in/x")]), /x is neither a file nor a folder/],
      "a name in Latin-1": [
        () => writeFile(Buffer.concat([Buffer.from(path("in/caf")), Buffer.from([0xe9])]), ""),
        /caf\\xe9 is not encoded in UTF-8/,
      ],
    };
    for (const [what, [create, message]] of Object.entries(refusals)) {
      it(`are refused with ${what}`, async () => {
        await write({ outside: "1", "in/a\uFFFD": "2" });
        await create();
        const error = await readFiles(path("in")).catch((thrown) => thrown);
        expect(error.code).to.equal("FILES_UNREADABLE");
        expect(error.message).to.match(message);
      });
    }

    it("get a warning for a module that holds a secret or leads out of the folder", async () => {
      await write({ "in/main.py": "import shared, settings", "in/settings.py": `KEY = "${TOKEN}"`, "lib.py": "" });
      await symlink("../lib.py", path("in/shared.py"));
      await reviewSources(path("in"), ["main.py", "shared.py", "settings.py"], following);
      expect(notices).to.have.length(2);
      expect(notices[0]).to.contain(`shared.py leads out of the program's folder, to ${path("lib.py")}`);
      expect(notices[1]).to.contain("settings.py (access token)");
    });

    it("get a warning for a secret that a script imports", async () => {
      await write({ "account.json": JSON.stringify({ key: PRIVATE_KEY }) });
      const script = 'import account from "./account.json"; console.log(account);';
      reviewBundle("main.js", script, await bundled(path("main.js"), script), following);
      expect(notices.join()).to.contain("main.js with its imports (private key)");
    });
  });

  describe("written atomically", () => {
    it("keep their old content, and leave nothing behind, if the write fails", async () => {
      await write({ table: "old" });
      const failing = function* () {
        yield "new";
        throw new Error("failed");
      };
      for (const name of ["table", "other"]) {
        expect(await writeAtomic(path(name), failing()).catch(({ message }) => message)).to.equal("failed");
      }
      expect([await readdir(folder), await readFile(path("table"), "utf8")]).to.deep.equal([["table"], "old"]);
    });

    it("are created by only one of several writers", async () => {
      const created = await Promise.all(
        ["0", "1", "2"].map((text) => writeAtomic(path("a"), text, { replace: false })),
      );
      expect(created.filter(Boolean)).to.have.length(1);
      expect(await readFile(path("a"), "utf8")).to.equal(String(created.indexOf(true)));
      expect(await readdir(folder)).to.deep.equal(["a"]);
    });
  });
});
