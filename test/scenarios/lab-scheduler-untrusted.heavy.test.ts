// Each front end with its defaults in a lab that is not trusted. One machine's shared folder has another word.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { ON_CONUN, startPython, succeeded } from "../lib/snakemake.ts";

const WORDS = { pc1: "right", pc2: "wrong", pc3: "right" };
const SCRIPT = "read n; sleep 1; read word < /mnt/shared/word; echo $word $n";

const CALLS = `import conun
def word(number):
    return open("/mnt/shared/word").read().strip()
options = dict(native=True, mount="shared", progress=False)
print(set(conun.map(word, range(200), **options)))
with conun.Executor(**options) as pool:
    print({pool.submit(word, number).result() for number in range(6)}, set(pool.map(word, range(200))))
`;

const SNAKEFILE = `rule all:
  input: expand("word{n}", n=range(6))
rule word:
  output: "word{n}"
  shell: "sleep 1; cat /mnt/shared/word > {output}"
`;

describeWithEngines("a lab with a dishonest machine", function () {
  this.timeout(600_000);
  let lab: Lab;
  let ada: Computer;
  let image: string;

  const write = (name, text) => writeFileSync(join(ada.folder, name), text);
  const read = (...path) => readFileSync(join(ada.folder, ...path), "utf8");
  const numbers = [0, 1, 2, 3, 4, 5];
  const outputsIn = (folder) => numbers.map((task) => read(folder, `${task}.out`));
  const RIGHT = numbers.map((number) => `right ${number}\n`);
  const map = (options) => [
    ...`conun job map --image ${image} --mount shared --lines numbers ${options} -- sh -c`.split(" "),
    SCRIPT,
  ];

  before(async () => {
    lab = await startLab();
    const invitation = await lab.invite("desktops --machines 3");
    const joining = Object.entries(WORDS).map(([name, word]) => {
      const { folder } = lab.computer(`${name}-shared`);
      writeFileSync(join(folder, "word"), `${word}\n`);
      return lab.desktop(name, invitation, { env: { CONUN_CONTAINERS_MOUNTS: `shared=${folder}` } });
    });
    [ada] = await Promise.all([lab.user("ada"), ...joining]);
    image = await testImage(lab.computer("image").folder, ["sh", "sleep"]);
    write("numbers", `${numbers.join("\n")}\n`);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("names the machine, and writes only right results of a map", async () => {
    const { log, out } = await ada.run(map("--out first"));
    expect(log).to.contain("for a confidence of 0.99").and.contain("readable only by the job's user");
    expect(log).to.contain("Machine pc2 gave a wrong result").and.contain("waiting for checks");
    expect([outputsIn("first"), /checked +(\w+)/.exec(out)[1]]).to.deep.equal([RIGHT, "corrected"]);
  });

  it("checks a detached private job once, when it is first fetched", async () => {
    const { jobId } = JSON.parse((await ada.run(map("--private --confidence 0.9 --no-wait --output json"))).out);
    await ada.run(`conun job get ${jobId} --out detached`);
    const { out } = await ada.run(`conun job get ${jobId} --out again`);
    expect([outputsIn("detached"), outputsIn("again")]).to.deep.equal([RIGHT, RIGHT]);
    expect(out).to.contain("passed, when the results were first read");
  });

  it("gives a pipeline only right results", async () => {
    const step = `[[step]]\nimage = '${image}'\nmount = "shared"\ncommand = ["sh", "-c", "${SCRIPT}"]\n`;
    write("pipeline.toml", `lines = "numbers"\nout = "piped"\n${step}`);
    await ada.run("conun pipeline run pipeline.toml --yes");
    expect(outputsIn("piped")).to.deep.equal(RIGHT);
  });

  it("gives Python's map and executor only right results", async () => {
    write("calls.py", CALLS);
    const { out } = await succeeded(startPython(ada, ada.folder, ["calls.py"]));
    expect(out).to.equal("{'right'}\n{'right'} {'right'}\n");
  });

  it("gives Snakemake only right outputs", async () => {
    const { folder } = lab.computer("workflow");
    writeFileSync(join(folder, "Snakefile"), SNAKEFILE);
    const { log } = await succeeded(startPython(ada, folder, [...ON_CONUN, "--conun-mounts", "shared"]));
    expect(numbers.map((n) => readFileSync(join(folder, `word${n}`), "utf8"))).to.deep.equal(Array(6).fill("right\n"));
    expect(log).to.contain("Machine pc2 gave a wrong result");
  });

  it("leaves public WebAssembly to the market, where it can be refuted", async () => {
    write("limit", "1000\n");
    const line = `conun job map ${at("examples/primes/primes.wasm")} --lines limit --out primes --yes --output json`;
    expect(JSON.parse((await ada.run(line)).out).guarantee.kind).not.to.equal("pool");
    expect(read("primes", "0.out")).to.equal("168\n");
  });
});
