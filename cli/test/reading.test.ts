import { writeFile } from "node:fs/promises";
import type { ConunError } from "@conun/sdk";
import type { TaskInput } from "@conun/sdk/internal";
import { expect } from "chai";
import { type InputSource, openInputs } from "../src/commands/job/inputs/inputs.ts";
import { temporaryFolder } from "./lib/cli.ts";

describe("files of inputs as people and programs write them", () => {
  const folder = temporaryFolder();
  /** Reads a file that stands behind the program. */
  const read = async (name: string, content: string | Uint8Array, options: InputSource = {}) => {
    await writeFile(folder.path(name), content);
    const inputs = await openInputs({ folder: folder.path(name), ...options }, { program: "work/fit.py" });
    const tasks: TaskInput[] = [];
    for await (const task of inputs.read()) tasks.push(task);
    await inputs.close();
    // What follows the file's size and time.
    const variant = inputs.stamp(0, inputs.count).split(" ").slice(2).join(" ");
    return { tasks, notes: inputs.notes.join("\n"), variant };
  };
  const refusal = (reading: Promise<unknown>) =>
    reading.then(
      () => "not refused",
      ({ code, message, hint }: ConunError) => `${code}: ${message} ${hint}`,
    );

  describe("JSON", () => {
    const lines = (...values: unknown[]) => read("a.jsonl", values.map((value) => JSON.stringify(value)).join("\n"));
    const argsOf = async (...lists: unknown[][]) => {
      const { tasks, ...rest } = await lines(...lists.map((args) => ({ args })));
      return { args: tasks.map((task) => (task as { args: string[] }).args.join(" ")), ...rest };
    };

    it("args follow the program's name", async () => {
      const one = await argsOf(["a", "b"]);
      expect(one.args).to.deep.equal(["fit.py a b"]);
      expect(one.notes).to.equal("tasks run like this one: fit.py a b");
      const sweep = await argsOf(["--rate", 0.1], ["--rate", 2]);
      expect(sweep.args).to.deep.equal(["fit.py --rate 0.1", "fit.py --rate 2"]);
      expect((await argsOf(["adam", "1"], ["sgd", "1"])).args).to.deep.equal(["fit.py adam 1", "fit.py sgd 1"]);
      expect((await argsOf(["a.csv", "1"], ["a.csv", "2"])).args).to.deep.equal(["fit.py a.csv 1", "fit.py a.csv 2"]);
      const numbers = await read("a.jsonl", '{"args": [12345678901234567890, 1.0, 0.10, 1E-07, true, "a\\",b"]}');
      expect(numbers.tasks[0].args.join(" ")).to.equal('fit.py 12345678901234567890 1.0 0.10 1E-07 true a",b');
    });

    it("a first argument that all tasks share is an argument, and is refused if it may be the program's name", async () => {
      expect((await argsOf(["train", "1"], ["train", "2"])).args).to.deep.equal(["fit.py train 1", "fit.py train 2"]);
      expect((await argsOf(["fit", "1"], ["test", "2"])).args).to.deep.equal(["fit.py fit 1", "fit.py test 2"]);
      for (const name of ["fit.py", "./work/fit.py", "fit", "name", "program", "x.wasm"]) {
        expect(await refusal(argsOf([name, "1"], [name, "2"]))).to.match(
          /^USAGE: .*program's name.*"argv": \["fit.py"/,
        );
      }
      expect((await lines({ argv: ["fit.py", "fit"] })).tasks[0].args).to.deep.equal(["fit.py", "fit"]);
      expect((await argsOf(["a", "b"])).variant).to.not.equal("");
    });

    it("a seed is a number, or hexadecimal digits", async () => {
      const { tasks } = await lines({ seed: 255 }, { seed: "255" }, { seed: "0xFF" });
      expect(tasks).to.deep.equal(Array(3).fill({ stdin: "", seed: `0x${"ff".padStart(64, "0")}` }));
      for (const seed of [-1, 1.5, "one"]) {
        expect(await refusal(lines({ seed }))).to.match(/line 1: seed must be a non-negative whole number, or "0x"/);
      }
    });

    it("parameters are read by the program as they are written", async () => {
      const written = ['{"rate": 1.0, "seed": 1}', '{"id": 12345678901234567890}'];
      const { tasks, notes } = await read("a.jsonl", written.join("\n"));
      expect(tasks).to.deep.equal(written);
      expect(notes).to.contain("from standard input");
      expect((await lines([1, 2], [3, 4])).tasks).to.deep.equal(["[1,2]", "[3,4]"]);
      expect(await refusal(lines({ args: ["1"], rate: 1 }))).to.match(/line 1: .*rate.* --lines/);
    });

    it("an array has the same tasks, on one line or on many", async () => {
      const tasks = [{ stdin: 'a, "]} \\', args: ["-n", "1"] }, { stdin: "[" }];
      const expected = (await lines(...tasks)).tasks;
      for (const indent of [0, 2]) {
        expect((await read("a.json", JSON.stringify(tasks, null, indent))).tasks).to.deep.equal(expected);
      }
      expect((await read("a.json", '[1.0, "two",\n{"n":\n3}]')).tasks).to.deep.equal(["1.0", "two", '{"n": 3}']);
      expect(await refusal(read("a.json", '[\n{},\n{"stdin": 1}\n]'))).to.match(/line 3: stdin/);
      expect(await refusal(read("a.json", "[\n1,\n2"))).to.match(/ends in the middle of its array/);
      expect(await refusal(read("a.json", "[\n1] 2"))).to.match(/line 2: unexpected text/);
      expect(await refusal(read("a.json", "[]"))).to.match(/^INPUTS_EMPTY/);
    });
  });

  describe("tables", () => {
    const table = (content: string | Uint8Array, options?: InputSource) => read("a.csv", content, options);
    const BODY = "city;mass;price\nSeoul;1,5;10\nBusan;2,25;20\nDaegu;3;30\n";
    const ROWS = ["Seoul;1,5;10", "Busan;2,25;20", "Daegu;3;30"];

    it("a task reads its row as it is written, and tasks that were stored with commas are not reused", async () => {
      const doses = await read("doses.tsv", "sample\tdose\r\ns1\t5\r\n\t20\r\ns3\t\r\n");
      expect(doses).to.deep.include({ tasks: ["s1\t5", "\t20", "s3\t"], variant: "verbatim" });
      const rows = ['"a", 1.0', '" b ","x\ny"', "c"];
      const text = ["name,n", ...rows].join("\n");
      expect((await table(text)).tasks).to.deep.equal(rows);
      const objects = (await table(text, { rows: "objects" })).tasks.map((task) => Object.values(JSON.parse(task)));
      expect(objects).to.deep.equal([
        ["a", "1.0"],
        [" b ", "x\ny"],
        ["c", ""],
      ]);
      expect(await table("name,n\na,1")).to.include({ variant: "" });
    });

    it("a row comes with the names of its columns if asked, and else their order is told", async () => {
      const plain = await table(BODY);
      expect(plain).to.deep.include({ tasks: ROWS });
      expect(plain.notes).to.match(/in this order: city, mass, price \(--rows objects/);
      const objects = await table(BODY, { rows: "objects" });
      expect(objects.tasks[0]).to.equal('{"city":"Seoul","mass":"1,5","price":"10"}');
      expect(objects).to.include({ notes: "", variant: "objects" });
      expect((await table(BODY, { rows: "header" })).tasks[2]).to.equal("city;mass;price\nDaegu;3;30\n");
      expect(await refusal(table("a,a\n1,2", { rows: "objects" }))).to.match(/line 1: two columns are called "a"/);
      expect(await refusal(read("a.jsonl", "{}", { rows: "objects" }))).to.match(/apply only to tables/);
    });

    it("titles above the names are guessed, and told", async () => {
      for (const title of ["Prices;;\n;;\n", "Prices, 2026\n\n", "Prices\nMade on;2026-01-02\n"]) {
        const { tasks, notes } = await table(title + BODY);
        expect(tasks, title).to.deep.equal(ROWS);
        expect(notes).to.contain("the header seems to be in line 3");
      }
      expect((await table("Prices\n\na;b\n1;2\n")).tasks).to.deep.equal(["1;2"]);
      expect((await table(",,value\na,b,c\nx,y,1\n")).tasks).to.have.length(2);
      for (const text of [
        "name,kg\na,1\nb,heavy,wet\nc,3",
        "n\n1\n2\nlow,high\n3,4",
        `${"a,1\n".repeat(6)}\nx,y,z\n1,2,3`,
      ])
        expect(await refusal(table(text)), text).to.match(/^USAGE: .*--header-line/);
      const words = "Names\nfirst,last\nMin,Kim\n";
      expect(await refusal(table(words))).to.contain("The header seems to be in line 2: give --header-line 2.");
      expect((await table(words, { headerLine: 2 })).tasks).to.deep.equal(["Min,Kim"]);
      expect(await refusal(table(words, { headerLine: 9 }))).to.match(/no header in line 9/);
    });

    it("a first row that looks like data is refused, and is a task with --header-line 0", async () => {
      for (const rows of [
        ["liver,reads/l.fq", "heart,reads/h.fq"],
        ["liver,l_1.fq,", "heart,h_1.fq,h_2.fq"],
        ["liver,L.FQ", "heart,h.fq"],
        ["SRR1001", "SRR1002"],
        ["Kim,100,2", "Lee,250.5,3"],
        ["X,100,200", "1,300,400"],
        ["Kim,2026-01-02", "Lee,2026-03-04"],
        ["Kim,control", "Lee,treated", "Park,control"],
        ["https://a.example/x", "https://a.example/y"],
        ["alpha", "beta"],
        ["liver,treated", "lung,control", "heart,sham"],
        ["input,5,6", "chip,7,8"],
        ["sample,5", "blank,7"],
        ["first,a", "second,b"],
        ["time", "year", "people"],
      ]) {
        const text = rows.join("\n");
        expect(await refusal(table(text)), text).to.match(/--header-line 0/);
        expect(await table(text, { headerLine: 0 })).to.deep.equal({ tasks: rows, notes: "", variant: "names 0" });
      }
      const all = async (text: string) => {
        await writeFile(folder.path("a.csv"), text);
        const { rows } = await openInputs({ csv: folder.path("a.csv"), headerLine: 0 }, { program: "fit.py" });
        return (await Array.fromAsync(rows.read())).map((cells) => cells.join("|"));
      };
      expect(await all("a\t1,2,3\nb\t4,5,6")).to.deep.equal(["a|1,2,3", "b|4,5,6"]);
      expect(await all("sep=;\n\na;1,5\nb;2,5")).to.deep.equal(["a|1,5", "b|2,5"]);
      expect(await all("a;1,5\nb;2,5")).to.deep.equal(["a|1,5", "b|2,5"]);
      expect((await all(`${"a,b\n".repeat(200)}a,b,c`)).slice(-2)).to.deep.equal(["a|b|", "a|b|c"]);
      expect(await refusal(table("only,a.fq"))).to.match(/no rows below its header.*--header-line 0/);
      expect(await refusal(table("a,1", { headerLine: 0, rows: "objects" }))).to.match(/needs column names/);
    });

    it("a header that only resembles data stays one, and one without evidence is refused", async () => {
      for (const text of [
        "sample,fastq_1,fastq_2\ns1,a_1.fq,a_2.fq",
        "country,2019,2020\nKorea,51,52",
        "gene,0,10,20\nTP53,5,6,7",
        "chr1,pos1,chr2,pos2\nchr1,5,chr2,6",
        "probe,a.bam,b.bam\np,1,2",
        "x1,x2\n1,2",
        "mass,price\nkg,EUR\n5,7",
        "country,2020\nKorea,51",
        "gene,strand\nabcA,+",
        "library,reads\nliver,reads/l.fq",
        "prompt,style\na cat,plain",
        "Sepal.Length,Species\n5.1,setosa",
      ]) {
        expect((await table(text)).tasks, text).to.have.length(1);
      }
      expect(await refusal(table("Kim,Seoul\nLee,Busan"))).to.match(
        /line 1 could be the header or a row of data: Kim,Seoul .*--header-line 0.*--header-line 1/,
      );
      expect((await table("Kim,Seoul\nLee,Busan", { headerLine: 1 })).tasks).to.deep.equal(["Lee,Busan"]);
      expect((await table("name,town\nLee,Busan")).notes).to.not.include("warning");
      expect((await table("s1,s2\ns3,s4", { rows: "objects" })).tasks).to.deep.equal(['{"s1":"s3","s2":"s4"}']);
    });

    it("units and totals are no tasks, which is told", async () => {
      const whole = `${BODY.replace("\n", "\n;kg;원\n")}Grand total;6,75;60\nMean;2,25;20\n`;
      const { tasks, notes } = await table(whole);
      expect(tasks).to.deep.equal(ROWS);
      expect(notes).to.contain("skipped: units in line 2, totals in lines 6, 7 (--all-rows");
      expect((await table(whole, { allRows: true })).tasks).to.have.length(6);
      expect((await table(BODY.replace("\n", "\n;-;-\n"))).tasks).to.deep.equal(ROWS);
      expect((await table(`${BODY}합계;;60`)).tasks).to.deep.equal(ROWS);
    });

    it("a row that could be data, units or totals is refused until the user says which", async () => {
      const fractions = ["nuclear,1", "cytoplasmic,2", "total,3"];
      for (const [header, rows, at, what] of [
        ["fraction,lane", fractions, 2, "totals"],
        ...["합계;;61", ";6,75;60", "Sum;;60"].map((last) => ["city;mass;price", [...ROWS, last], 3, "totals"]),
        ["size", ["L", "10", "12"], 0, "units"],
        ["sex,size", ["m,L", "f,38", "f,40"], 0, "units"],
        ["name,profit", [",(5)", "b,7", "c,8"], 0, "units"],
      ]) {
        const text = [header, ...rows].join("\n");
        expect(await refusal(table(text)))
          .to.contain(`line ${at + 2} could be a row of data or the ${what} of the other rows: ${rows[at]}`)
          .and.match(/--all-rows.*--no-all-rows/);
        expect((await table(text, { allRows: true })).tasks).to.deep.equal(rows);
        expect((await table(text, { allRows: false })).tasks).to.deep.equal(rows.toSpliced(at, 1));
      }
    });

    it("data that only looks like units or totals stays", async () => {
      for (const rows of [
        ["Adelie,NA,NA", "Gentoo,1,2", "Gentoo,3,4"],
        ["tree,None,auto", "tree,1,2", "tree,3,4"],
        ["min,5,1", "max,5,1", "sum,5,1", "mean,5,1"],
        ["Shell,UK,3", "BP,UK,4", "Total,France,7"],
      ]) {
        expect((await table(`a,b,c\n${rows.join("\n")}`)).tasks).to.deep.equal(rows);
      }
      expect((await table("word\nsum\n합계")).tasks).to.deep.equal(["sum", "합계"]);
      expect((await table(`${BODY}Total;1;2`)).notes).to.match(/warning: line 5: labelled as a total but not the sum/);
      expect((await table(`${BODY}Source: our own`)).notes).to.match(/warning: line 5 has only one cell/);
    });

    it("an encoding is named, and cp949 has all its syllables", async () => {
      const korean = Buffer.from("b5b5bdc30abcadbfef0a8c630a", "hex");
      expect(await refusal(table(korean))).to.match(/is not text in the encoding UTF-8.* --encoding cp949/);
      expect((await table(korean, { encoding: "cp949" })).tasks).to.deep.equal(["서울", "똠"]);
      const bare = Buffer.from("도시\r\nSeoul\r\n", "utf16le");
      expect((await table(bare, { encoding: "utf-16le" })).tasks).to.deep.equal(["Seoul"]);
      expect((await table(bare.swap16(), { encoding: "UTF-16BE" })).tasks).to.deep.equal(["Seoul"]);
      expect(await refusal(table(bare, { encoding: "utf-16" }))).to.match(/does not give the byte order/);
      expect((await table("\uFEFF도시\n서울", { encoding: "cp949" })).tasks).to.deep.equal(["서울"]);
      const cut = Buffer.from("610abc", "hex");
      expect(await refusal(table(cut, { encoding: "cp949" }))).to.match(/is not text in the encoding CP949/);
      expect(await refusal(table("a\n1", { encoding: "korean!!1" }))).to.match(/is not a known encoding/);
    });
  });
});
