import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { mkdir, mkdtemp, readdir, readFile, realpath, rm, stat, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { expect } from "chai";
import { encryptKeystoreJsonSync, Wallet } from "ethers";
import { writeAtomic, writeAtomicSync } from "../src/node/atomic.ts";
import { projectAt } from "../src/node/compile/project.ts";
import { listLocal } from "../src/node/files/local-files.ts";
import { firstLine } from "../src/node/first-line.ts";
import { dataLayers } from "../src/node/images/data-layer.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { sourcesOf } from "../src/node/images/r-sourced-files.ts";
import { ESBUILD_DIGESTS, ESBUILD_VERSION } from "../src/node/scripts/esbuild.ts";
import { readFiles } from "../src/node/scripts/folder.ts";
import { modulesBeside } from "../src/node/scripts/modules.ts";
import { buildProgram } from "../src/node/scripts/program.ts";
import { Selection } from "../src/node/upload/selection.ts";
import { reviewSources } from "../src/node/upload/sources.ts";
import { searchedInputs } from "../src/requester/plan/input-secrets.ts";
import { SecretScan } from "../src/scripts/secrets.ts";

const pair = generateKeyPairSync("ed25519");
const PRIVATE_KEY = pair.privateKey.export({ type: "pkcs8", format: "pem" });
const AWS_ID = `AKIA${"B7".repeat(8)}`;
const TOKEN = `ghp_${"a1".repeat(18)}`;

const failureOf = (promise) =>
  promise.then(
    () => expect.fail("It was not refused."),
    (error) => error,
  );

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
    const kindOf = (name, content?) => new SecretScan().check(name, content && Buffer.from(content));

    it("are recognized by name", () => {
      const names = [".env", "a/.env.local", "prod.env", "id_rsa", "a\\.ssh\\config", ".aws/config", ".git/HEAD"];
      for (const name of [...names, ".npmrc", "credentials.json", "server.p12", "UTC--2024-01-01T00--ab", ".netrc"]) {
        expect(kindOf(name), name).to.be.a("string");
      }
    });

    it("are recognized in a file of settings that writes out a password", () => {
      for (const [name, content] of [
        ["config.yaml", "db:\n  password: hunter2-secret\n"],
        ["conf/site.toml", 'WANDB_API_KEY = "0a1b2c3d4e"'],
        ["settings.json", '{"access_token": "0a1b2c3d4e"}'],
      ])
        expect(kindOf(name, content), name).to.equal("credentials file");
      for (const [name, content] of [
        ["config.yaml", undefined],
        ["config.yaml", "password: null\napi_key: your-key-here\nauth_token: /run/token\npassword_file: pass.txt"],
        ["config.yaml", ["password: $", "{oc.env:PASSWORD}"].join("")],
        ["tokenizer_config.json", '{"bos_token": "[BEGIN]", "use_auth_token": false}'],
        ["vocab.json", '{"password": 123456}'],
      ])
        expect(kindOf(name, content), content).to.equal(undefined);
    });

    it("are recognized by content", () => {
      const { address, privateKey } = Wallet.createRandom();
      const contents = [
        [PRIVATE_KEY, "private key"],
        [JSON.stringify({ private_key: PRIVATE_KEY }), "private key"],
        [`PRIVATE_KEY = "${privateKey}"`, "private key"],
        [encryptKeystoreJsonSync({ address, privateKey }, "x", { scrypt: { N: 2 } }), "keystore"],
        [`user,${AWS_ID},${"aB3/".repeat(10)}`, "AWS key"],
        [`aws_secret_access_key = ${"aB3/".repeat(10)}`, "AWS key"],
        [`AGE-SECRET-KEY-1${"Q7".repeat(29)}`, "private key"],
        [`hf_${"aB".repeat(17)}`, "access token"],
        [`glpat-${"aB".repeat(10)}`, "access token"],
        [`sk_live_${"aB".repeat(12)}`, "API key"],
        // In a pickle, a string follows its length, which may look like a letter.
        [`\x8clsk-ant-api03-${"aB".repeat(47)}`, "API key"],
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
      const ordinary = {
        "links.csv": `https://a.example/x?X-Amz-Credential=${AWS_ID}%2F2024&X-Amz-Signature=${"ab".repeat(32)}`,
        "README.md": `export HF_TOKEN=hf_${"x".repeat(34)} # or ghp_${"X".repeat(36)}`,
        "runs.txt": "task-ant-colony-optimization-with-a-very-long-name-for-its-run-0001",
        "server.crt": `-----BEGIN CERTIFICATE-----\n${"MIIB".repeat(16)}\n-----END CERTIFICATE-----`,
        "random.txt": `Qz${TOKEN} ${TOKEN}Qz`,
        "dune.env": "site moisture\n1 4",
        ".env": "\n",
        ".env.local.example": "PASSWORD=change-me",
        ".envrc": "layout python",
        ".npmrc": "engine-strict=true",
        ".Renviron": "R_LIBS_USER=~/R",
        ".docker/Dockerfile": "FROM scratch",
        ".venv/lib/python3.12/site-packages/tornado/test/test.key": PRIVATE_KEY,
        "node_modules/dotenv/.env": "PASSWORD=1",
      };
      for (const [name, content] of Object.entries(ordinary)) expect(kindOf(name, content), name).to.equal(undefined);
      for (const name of [".envrc", ".npmrc", ".Renviron", "prod.env"])
        expect(kindOf(name, "API_TOKEN=abc"), name).to.be.a("string");
    });

    it("stop the values of tasks: an array at once, and others before they are used", async () => {
      const read = async (inputs) => {
        for await (const input of searchedInputs(inputs, {})) await input.arrayBuffer?.();
      };
      expect(() => searchedInputs(["1", { args: ["a", TOKEN] }], {})).to.throw("Input 1 holds a likely secret");
      for (const inputs of [new Set([Buffer.from(TOKEN)]), Readable.from([TOKEN]), [new Blob([TOKEN])]])
        expect((await failureOf(read(inputs))).code).to.equal("SECRET_FOUND");
      expect(searchedInputs([TOKEN], { allowSecret: ["inputs"] })).to.eql([TOKEN]);
    });
  });

  describe("packed with a program", () => {
    const packed = async (options) => [...(await readFiles({ files: folder, ...following, ...options })).keys()].sort();

    it("are refused if they hold secrets, until each is excluded or allowed", async () => {
      await write({ ".env": "A=1", ".ssh/a": "", ".ssh/b": "", "a/notes.txt": TOKEN, "a/data.csv": "1" });
      const { code, message, hint, details } = await failureOf(packed({}));
      expect(code).to.equal("SECRET_FOUND");
      const named = `${path(".env")} (environment file), ${path(".ssh")} (credentials folder), ${path("a/notes.txt")} (access token).`;
      expect(message).to.contain(named);
      expect(JSON.stringify([message, hint, details])).not.to.contain(TOKEN);
      expect((await failureOf(packed({ excludeFiles: ".env,.ssh" }))).message).not.to.contain(".env");
      expect(await packed({ excludeFiles: [".env", ".ssh"], allowSecret: "a/*.txt" })).to.eql([
        "a/data.csv",
        "a/notes.txt",
      ]);
      expect(await packed({ allowSecret: [path(".env"), ".ssh", "a/"] })).to.have.length(5);
      expect((await failureOf(packed({ files: path(".env") }))).code).to.equal("SECRET_FOUND");
    });

    it("stop a native script's image before anything is built, and so does a secret in a command", async () => {
      await write({ "project/show.py": "import os", "project/.env": "DB_PASSWORD=not-a-real-password" });
      const building = buildContainerProgram(path("project/show.py"), { native: true, files: path("project") });
      expect((await failureOf(building)).message).to.contain("project/.env (environment file)");
      const command = buildContainerProgram(undefined, { image: path("image"), command: ["fetch", TOKEN] });
      expect((await failureOf(command)).message).to.contain("The command holds a likely secret");
    });

    it("are not allowed by the name of a folder above the project", async () => {
      await write({ "test/project/.env": "A=1" });
      const options = { files: path("test/project"), baseFolder: path("test/project"), allowSecret: "test" };
      expect((await failureOf(packed(options))).code).to.equal("SECRET_FOUND");
    });

    it("are refused with a link that hides a secret's name", async () => {
      await write({ ".env": "A=1", ".git/annex/objects/x": "1" });
      await symlink(".git/annex/objects/x", path("annexed.csv"));
      expect(await packed({ excludeFiles: ".env" })).to.eql(["annexed.csv"]);
      await symlink(".env", path("settings"));
      expect((await failureOf(packed({ excludeFiles: ".env" }))).message).to.contain("settings (environment file)");
    });

    it("are excluded by name at any depth, or by a path from the project, and never by .gitignore", async () => {
      await write({ ".gitignore": "raw", "raw/a": "", "b/raw/a": "", "b/c.log": "" });
      await symlink("/bin/sh", path("b/python"));
      const without = (pattern) => packed({ baseFolder: folder, excludeFiles: ["python", pattern] });
      expect(await without("raw")).to.eql([".gitignore", "b/c.log"]);
      expect(await without("./raw")).to.eql([".gitignore", "b/c.log", "b/raw/a"]);
      expect(await without("*.log")).to.eql([".gitignore", "b/raw/a", "raw/a"]);
      expect((await failureOf(without("*.{a,b}"))).code).to.equal("ARGUMENT_INVALID");
    });

    it("make the same image after a commit, and after results were written among them", async () => {
      await write({ "p/a.py": "1", "p/.git/HEAD": "one", "p/lib/.git": "gitdir: x", "p/lib/b.py": "" });
      const options = { files: path("p"), outputs: [path("p/runs/first"), path("p/all.csv")], ...following };
      const digest = async () => (await dataLayers(options))[0].digest;
      const before = await digest();
      await write({
        "p/.git/HEAD": "two",
        "p/.hg/a": "",
        "p/.conun-kept/a": "",
        "p/.jj/a": "",
        "p/runs/first/0.out": "",
        "p/all.csv": "",
      });
      expect([await digest(), notices]).to.eql([before, []]);
      await write({ "p/runs/2/.conun-results/record.jsonl": "", "p/runs/2/0.out": "", "p/conun-0123abcd/a": "" });
      await write({ "p/old/index.csv": "\uFEFFinput,output,exit code,steps,cost\n" });
      expect(await digest()).to.equal(before);
      expect(notices.join()).to.contain("left out results of earlier jobs").and.contain(path("p/runs/2"));
      await write({ "p/own/index.csv": "input,output" });
      expect(await digest()).not.to.equal(before);
    });

    it("include a results folder that is named", async () => {
      await write({ "a.py": "", "runs/1/.conun-results/record.jsonl": "", "runs/1/0.out": "" });
      expect(await packed({ files: path("runs/1") })).to.eql(["0.out"]);
      expect(await packed({ files: path("runs") })).to.eql(["1/0.out"]);
      expect(await packed({ files: [folder, path("runs/1")], baseFolder: folder })).to.eql(["a.py", "runs/1/0.out"]);
      expect(notices).to.eql([]);
    });

    it("keep their paths if several are named, and are refused if two would collide", async () => {
      await write({ "p/src/a": "", "p/data/raw/a": "", "p/model": "", "ref/a": "", "src/a": "", "model/a": "" });
      const several = (...names) => packed({ files: names.map((name) => path(name)), baseFolder: path("p") });
      expect(await several("p/src", "p/data/raw", "p/model", "ref")).to.eql(["data/raw/a", "model", "ref/a", "src/a"]);
      expect(await several("p/src", "p/src")).to.eql(["a"]);
      expect(await several("p/src", "p/src/a")).to.eql(["src/a"]);
      expect((await failureOf(several("p/src", "src"))).message).to.contain("would both be /data/src/a");
      expect((await failureOf(several("p/model", "model"))).message).to.contain("would both be /data/model");
    });

    it("include a Python function, whose values count as inputs", async () => {
      await write({ "in/a": "", "function.pickle": "\0".repeat(100_000) + TOKEN });
      const options = { files: path("in"), functionFile: path("function.pickle") };
      expect((await failureOf(packed(options))).message).to.contain("The function holds a likely secret");
      expect(await packed({ ...options, allowSecret: "inputs" })).to.eql(["a", "function.pickle"]);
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
        const error = await readFiles({ files: path("in") }).catch((thrown) => thrown);
        expect(error.code).to.equal("FILES_UNREADABLE");
        expect(error.message).to.match(message);
      });
    }

    it("get a warning for a module that leads out of the folder", async () => {
      await write({ "in/main.py": "import shared", "lib.py": "" });
      await symlink("../lib.py", path("in/shared.py"));
      await reviewSources(path("in"), ["main.py", "shared.py"], following);
      expect(notices.join()).to.contain(`shared.py leads out of the program's folder, to ${path("lib.py")}`);
    });

    const imports = {
      "main.py": ["import settings", "settings.py", buildProgram],
      "main.rb": ['require_relative "settings"', "settings.rb", buildProgram],
      "main.js": ['import key from "./settings.js"; console.log(key);', "settings.js", buildProgram],
      "main.c": ['#include "settings.h"', "settings.h", buildProgram],
      "main.R": ['source("settings.R")', "settings.R", buildContainerProgram],
      "native.py": ["import settings", "settings.py", buildContainerProgram],
    };
    for (const [name, [text, imported, build]] of Object.entries(imports)) {
      it(`are refused if ${name} imports a secret or an excluded file, also in a private job`, async () => {
        await write({ [name]: text, [imported]: `${"\n".repeat(70_000)}export default "${TOKEN}"` });
        const options = { blobKey: () => new Uint8Array(32) };
        expect((await failureOf(build(path(name), options))).message).to.contain(`${imported} (access token)`);
        const excluded = await failureOf(build(path(name), { excludeFiles: imported }));
        expect(excluded.message).to.contain("is excluded, but the program imports it");
      });
    }

    it("do not include what only a comment names", async () => {
      await write({ "old.py": "", "new.py": "", "old.rb": "", "new.rb": "", "old.R": "", "new.R": "" });
      const scripts = {
        python: '# import_module("old")\n"""\nimport old\n__import__("old")\n"""\nprint("#"); import_module("new")',
        ruby: '# require_relative "old"\n=begin\nrequire_relative "old"\n=end\nrequire_relative "new"\n__END__\nrequire_relative "old"',
      };
      for (const [language, text] of Object.entries(scripts)) {
        const modules = await modulesBeside({ path: path("main"), bytes: Buffer.from(text), language }, undefined);
        expect([...modules.keys()].join(), language).to.match(/^new\.\w+$/);
      }
      await write({ "main.R": '# source("old.R")\nfor (one in "new.R") source(one) # "old.R"' });
      expect([...(await sourcesOf(path("main.R"), {})).keys()]).to.eql(["main.R", "new.R"]);
      await write({ "main.c": '/*\n#include "old.h"\n*/ char *s = "/*";\n#include "new.h"\n/**/' });
      await write({ "old.h": "", "old.c": "", "new.h": "", "new.c": "" });
      expect((await projectAt(path("main.c"))).files).to.eql(["main.c", "new.c"]);
    });
  });

  it("of a task lack version history, excluded files and other jobs' results", async () => {
    await write({ "a.txt": "", "b.log": "", ".git/HEAD": "", "runs/1/.conun-results/a": "", "runs/1/0.out": "" });
    const listing = { selection: new Selection({ excludeFiles: "*.log" }), onResults: (all) => notices.push(...all) };
    const listed = async (root) => (await listLocal(root, listing)).map(({ suffix }) => suffix);
    expect([await listed(folder), notices]).to.eql([["/a.txt"], [path("runs/1")]]);
    expect([await listed(path("runs")), await listed(path("runs/1"))]).to.eql([["/1/0.out"], ["/0.out"]]);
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

    it("get their mode, and leave nothing behind on failure, if they are written synchronously", async () => {
      await write({ key: "old", "folder/file": "" });
      writeAtomicSync(path("key"), "new", { mode: 0o600 });
      expect([await readFile(path("key"), "utf8"), (await stat(path("key"))).mode & 0o777]).to.eql(["new", 0o600]);
      expect(() => writeAtomicSync(path("folder"), "new")).to.throw("EISDIR");
      expect(await readdir(folder)).to.have.members(["folder", "key"]);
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
