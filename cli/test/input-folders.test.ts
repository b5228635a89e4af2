import { execFileSync } from "node:child_process";
import { mkdir, realpath, symlink, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { expect } from "chai";
import { openInputs } from "../src/commands/job/inputs/inputs.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { indexText } from "../src/commands/job/results/index-file.ts";
import { temporaryFolder } from "./lib/cli.ts";

const TOKEN = `ghp_${"a1".repeat(18)}`;

describe("what a job's inputs include and skip", () => {
  const { path } = temporaryFolder();
  const write = async (files) => {
    for (const [name, content] of Object.entries(files)) {
      await mkdir(dirname(path(name)), { recursive: true });
      await writeFile(path(name), content);
    }
  };
  /** The contents of the inputs, and the notes with paths relative to the test's folder. */
  const opened = async (source, options = {}) => {
    const inputs = await openInputs(source, { program: "program.wasm", ...options });
    const contents = [];
    for await (const one of inputs.read())
      contents.push(one.size === undefined ? one : Buffer.from(await one.arrayBuffer()).toString());
    await inputs.close();
    const notes = inputs.notes
      .join("\n")
      .replaceAll(`${await realpath(path())}/`, "")
      .replaceAll(`${path()}/`, "");
    return { contents, notes };
  };
  const failureOf = (source) => opened(source).catch((error) => error);
  const index = (folder) => new ResultsFolder(path(folder)).writeIndex(indexText([], { reused: new Map() }), {});

  for (const kind of ["inputs", "folder"]) {
    describe(`with ${kind === "inputs" ? "--inputs" : "a folder"}`, () => {
      it("uses linked files, and names links that leave the folder, and refuses broken ones", async () => {
        await write({ "in/a.txt": "10", "store/b.txt": "100", "in/c.txt": "1000" });
        await symlink("../store/b.txt", path("in/b.txt"));
        await symlink("a.txt", path("in/e.txt"));
        expect(await opened({ [kind]: path("in") })).to.deep.equal({
          contents: ["10", "100", "1000", "10"],
          notes: "warning: files outside in are uploaded through links: in/b.txt -> store/b.txt",
        });
        await symlink("../unmounted/d.txt", path("in/d.txt"));
        await symlink("f.txt", path("in/f.txt"));
        await symlink("user@host.123", path("in/.#a.txt"));
        expect((await failureOf({ [kind]: path("in") })).message).to.match(/lead nowhere: \S*d\.txt, \S*f\.txt\.$/);
      });

      it("names the pipes, links to folders and backups that it skips, and keeps hidden files", async () => {
        await write({ "in/.hidden": "1", "in/data~": "2", "in/.conun-0123456789abcdef.tmp": "3" });
        await symlink(".", path("in/more"));
        execFileSync("mkfifo", [path("in/pipe")]);
        const { contents, notes } = await opened({ [kind]: path("in") });
        expect(contents).to.deep.equal(["1"]);
        expect(notes.split("\n")).to.have.members([
          "skipped system, lock and backup files: in/.conun-0123456789abcdef.tmp, in/data~",
          kind === "inputs"
            ? "warning: skipped subfolders (to include them, give the folder without --inputs): in/more"
            : "skipped links to folders that are inside the folder anyway: in/more",
          "warning: skipped pipes, sockets and devices: in/pipe",
        ]);
      });

      it("refuses a name that is not UTF-8", async () => {
        await write({ "in/a": "1" });
        await writeFile(Buffer.concat([Buffer.from(path("in/caf")), Buffer.from([0xe9]), Buffer.from(".txt")]), "2");
        expect((await failureOf({ [kind]: path("in") })).message).to.contain("caf\\xe9.txt is not encoded in UTF-8");
      });

      it("refuses secrets in the folder, and links to secrets outside it", async () => {
        await write({ "in/.env": "A=1", "in/notes": TOKEN, "in/z": "1", "home/.ssh/work": "", "home/token": TOKEN });
        expect((await failureOf({ [kind]: path("in") })).message).to.match(
          /in\/\.env \(environment file\), \S*in\/notes \(access token\)/,
        );
        const chosen = await opened({ [kind]: path("in"), excludeFiles: ".env" }, { allowSecret: "notes" });
        expect(chosen.contents).to.eql([TOKEN, "1"]);
        for (const [target, what] of [
          [".ssh/work", "credentials folder"],
          ["token", "access token"],
        ]) {
          await mkdir(path(what));
          await symlink(path("home", target), path(what, "data.txt"));
          expect((await failureOf({ [kind]: path(what) })).message).to.contain(`data.txt (${what})`);
        }
      });

      it("skips version history, and results that only their record shows", async () => {
        await write({ "in/a": "1", "in/.git": "gitdir: x", "in/.hg/store": "2" });
        await write({ "in/runs/b": "3", "in/runs/.conun-results/record.jsonl": "" });
        expect((await opened({ [kind]: path("in") })).contents).to.eql(["1"]);
        expect((await opened({ [kind]: path("in/runs") })).contents).to.eql(["3"]);
      });

      it("skips the command's own table, and the index and marker of a folder of results", async () => {
        await write({ "in/a": "1", "in/NOT-FINAL-0123abcd.txt": "", "in/table.csv": "" });
        await index("in");
        const { contents, notes } = await opened({ [kind]: path("in") }, { join: path("in/table.csv") });
        expect(contents).to.deep.equal(["1"]);
        expect(notes).to.match(/earlier job: in\/index\.csv\nwarning: .* not final .*\n.*own output: in\/table\.csv/);
      });
    });
  }

  it("refuses a secret in any input of a file, also in binary input of JSON Lines", async () => {
    await write({ "in.jsonl": `{"stdinBase64": "${Buffer.from(`\x01 ${TOKEN}`).toString("base64")}"}\n` });
    expect((await failureOf({ jsonl: path("in.jsonl") })).message).to.match(/^Input 0 of .* \(access token\)/);
    await write({ "in.txt": `${"1".repeat(70_000)}\n${TOKEN}\n` });
    expect((await failureOf({ lines: path("in.txt") })).message).to.match(/^Input 1 of /);
    for (const allowSecret of ["inputs", "in.txt"])
      expect((await opened({ lines: path("in.txt") }, { allowSecret })).contents).to.have.length(2);
  });

  it("names the subfolders that --inputs skips, and says why a folder has no inputs", async () => {
    await write({ "in/a": "1", "in/more/b": "2" });
    expect((await opened({ inputs: path("in") })).notes).to.match(/^warning: skipped subfolders .*: in\/more$/);
    await mkdir(path("links"));
    await symlink("../in/more", path("links/a"));
    expect((await failureOf({ folder: path("links") })).message).to.match(/lead to folders elsewhere: \S*links.a\.$/);
  });

  it("names the folders of the targets if there are many links", async () => {
    await mkdir(path("in"));
    for (let number = 0; number < 23; number++) {
      await write({ [`${number < 22 ? "store" : "private"}/${number}`]: "" });
      await symlink(path(number < 22 ? "store" : "private", `${number}`), path("in", `${number}`));
    }
    expect((await opened({ folder: path("in") })).notes).to.match(
      /store\/19 and 3 more, which lead into store, private$/,
    );
  });

  it("skips earlier results below the folder, unless it holds nothing else", async () => {
    await write({ "in/a": "1", "in/own/index.csv": "2", "in/old/0.out": "3", "in/conun-here-0123abcd/0.out": "" });
    await write({ "in/all/res/a": "4", "in/open/0.out": "", "in/open/NOT-FINAL-0123abcd.txt": "" });
    await index("in/all/res");
    const { contents, notes } = await opened({ folder: path("in") });
    expect(contents).to.deep.equal(["1", "3", "2"]);
    expect(notes).to.match(
      /skipped results .*: in\/all\/res\/, in\/conun-here-0123abcd\/, in\/open\/\n.*used as inputs: in\/old\/$/,
    );
    expect((await opened({ folder: path("in/all") })).contents).to.deep.equal(["4"]);
  });

  it("skips the logs and failed outputs in a results folder, and nowhere else", async () => {
    const side = { ".stderr/0.txt": "log", ".failed/b": "b", ".failed-2/b": "b", ".renamed.txt": "names" };
    for (const [folder, result] of Object.entries({ numbered: "0.out", named: "a", own: "a" })) {
      const files = Object.entries({ ...side, [result]: "result" });
      await write(Object.fromEntries(files.map(([name, text]) => [`${folder}/${name}`, text])));
    }
    await index("named");
    for (const folder of ["numbered", "named"]) {
      const { contents, notes } = await opened({ folder: path(folder) });
      expect(contents).to.deep.equal(["result"]);
      expect(notes).to.match(/skipped the logs and failed outputs of an earlier job: .*\.stderr/);
    }
    expect((await opened({ folder: path("own") })).contents).to.have.length(5);
  });

  it("refuses a secret in a table, and a file of inputs with a secret's name", async () => {
    await write({ "accounts.csv": `name,token\nkim,${TOKEN}\n`, ".env": "A=1\n" });
    expect((await failureOf({ csv: path("accounts.csv") })).message).to.contain("accounts.csv holds a likely secret");
    expect((await failureOf({ lines: path(".env") })).message).to.contain(".env (environment file)");
  });

  it("says why and where a line is not JSON", async () => {
    const lines = {
      '{"name": "NaN", "x": NaN}': "NaN at character 22 is not allowed",
      '{"x": -Infinity}': "-Infinity at character 7 is not allowed",
      '{"x": None}': "None at character 7 is not allowed",
      "{'x': 1}": "a single quote at character 2 is not allowed",
      '{"x": 1,}': "position 8",
    };
    for (const [line, reason] of Object.entries(lines)) {
      await write({ "in.jsonl": `{"x": 1}\n${line}\n` });
      expect((await failureOf({ jsonl: path("in.jsonl") })).message)
        .to.contain("line 2 is not JSON: ")
        .and.contain(reason);
    }
  });
});
