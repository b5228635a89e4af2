import { expect } from "chai";
import { commandName, defaultJobName } from "../src/requester/submit/job-name.ts";
import { WASM_TRAITS } from "../src/runtimes/describe.ts";

describe("the default name of a job", () => {
  const commands = [
    [["/opt/bin/samtools", "flagstat", "{}"], "samtools"],
    [["/usr/bin/activated", "minimap2", "-a"], "minimap2"],
    [["/.conun-init", "ffmpeg", "-i"], "ffmpeg"],
    [["python3", "-u", "/data/train.py", "other.py"], "train.py"],
    [["python", "-m", "pytest", "a.py"], "pytest"],
    [["python", "-c", "print(1)"], "python"],
    [["python", "{script}.py"], "python"],
    [["Rscript", "fit.R"], "fit.R"],
    [["bash", "run.sh", "-c", "config"], "run.sh"],
    [["env", "TOKEN=secret", "nice", "-n", "5", "blastp"], "blastp"],
    [["bash", "-o", "pipefail", "-c", "bwa mem {a} | samtools sort"], "bwa"],
    [["sh", "-ec", "# align; then sort\nset -u; cd /out && echo 'a; b'\nKEY=\"x y\" python3 fit.py"], "fit.py"],
    [["sh", "-c", "for f in /in/*; do gzip $f; done"], "gzip"],
    [["sh", "-c", "echo done; exit 3"], "sh"],
    [["--input", "reads"], undefined],
    [["{tool}", "x"], undefined],
    [[], undefined],
  ];
  for (const [command, name] of commands) {
    it(`is ${name} for ${JSON.stringify(command)}`, () => expect(commandName(command)).to.equal(name));
  }

  const program = (name) => ({ name, bytes: new Uint8Array(0), traits: WASM_TRAITS });

  it("is one short line of the program's file name", () => {
    expect(defaultJobName(program("a\u001b[2J\nb.py"), {})).to.equal("a [2J b.py");
    expect(defaultJobName(program("😀".repeat(300)), {})).to.have.length.at.most(200);
  });

  it("is empty for a private job, and for a program that came as bytes", () => {
    expect(defaultJobName(program("patients.py"), { private: true })).to.equal("");
    expect(defaultJobName(program("program"), {})).to.equal("");
  });
});
