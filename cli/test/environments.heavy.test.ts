// Needs Podman, docker-registry, and access to conda-forge and PyPI.
import { expect } from "chai";
import { startRegistry } from "../../test/lib/image-registry.ts";
import { onContainerNetwork } from "./lib/containers.ts";

describe("conda environments, R and registries", function () {
  this.timeout(900_000);
  const { conun, read, folderOf, path, image } = onContainerNetwork(0);
  const succeed = async (...args) => {
    const ended = await conun("--yes", ...args);
    expect(ended.code, ended.stderr).to.equal(0);
    return ended;
  };
  const run = (...args) => succeed("job", "run", "--pool", "lab", "--check", "0", ...args);
  const WITH_PIP = "dependencies:\n- python=3.12\n- six=1.17\n- pip:\n  - tabulate\n  - six==1.16.0\n";

  it("maps an R script with its packages, sources and files, and spot checks draw the same numbers", async () => {
    await folderOf("r/lib", { "total.R": 'total <- function(x) sum(x) * scan("lib/factor", quiet = TRUE)' });
    await folderOf("files/lib", { factor: "10\n" });
    await folderOf("r", {
      "fit.R": `\uFEFFlibrary(jsonlite)\r\nsource("lib/total.R")\r\ncat(toJSON(total(scan(file("stdin")))), rnorm(1))\r\n`,
    });
    const data = await folderOf("numbers", { a: "1 2\n", b: "3 4\n" });
    const options = ["--native", "--pool", "lab", "--files", path("files"), "--out", path("fits")];
    await succeed("job", "map", path("r", "fit.R"), data, ...options);
    const [a, b] = await Promise.all(["a", "b"].map(async (name) => (await read("fits", name)).split(" ")));
    expect([a[0], b[0]]).to.eql(["[30]", "[70]"]);
    expect(a[1]).not.to.equal(b[1]);
  });

  it("gives an R script new random numbers when it resumes", async () => {
    await folderOf("resuming", {
      // The worker starts a task again after this exit code.
      "a.R": `library(jsonlite)
if (file.exists("/checkpoint/drawn")) cat(scan("/checkpoint/drawn", "", quiet = TRUE), runif(1)) else {
  cat(runif(1), file = "/checkpoint/drawn")
  quit(status = 143)
}`,
    });
    const drawn = (await run(path("resuming", "a.R"), "--native")).stdout.split(" ");
    expect(new Set(drawn).size, drawn.join()).to.equal(2);
  });

  it("adds an R script's packages to an environment.yml next to it that has no R", async () => {
    await folderOf("beside", {
      "a.R": 'library(jsonlite); cat(Sys.getenv("WORD"), commandArgs(TRUE))',
      "environment.yml": "dependencies: []\nvariables: { WORD: hello }",
    });
    expect((await run(path("beside", "a.R"), "--native", "--arg", "you")).stdout).to.equal("hello you");
  });

  it("lets the pip section replace a conda package, for a private command and for a script", async () => {
    const code = "import six; print(six.__version__)";
    await folderOf("pip", { "e.yml": WITH_PIP, "a.py": code });
    const env = ["--env", path("pip", "e.yml")];
    expect((await run(...env, "--private", "--", "python", "-c", code)).stdout).to.equal("1.16.0\n");
    const script = [...env, path("pip", "a.py"), "--native"];
    expect((await run(...script)).stdout).to.equal("1.16.0\n");
    expect((await conun("job", "run", ...script, "--pool", "lab", "--python", "3.11")).stderr).to.include(
      "has Python 3.12",
    );
  });

  it("runs a registry's image, also in a pipeline with an environment", async () => {
    const registry = await startRegistry(await folderOf("docker", {}));
    try {
      const tag = `${registry.host}/tools:1`;
      const pinned = await registry.crane("push", image(), tag);
      const { stdout, stderr } = await run("--image", tag, "--", "sh", "-c", "echo hello");
      expect([stdout, stderr.includes(pinned)]).to.eql(["hello\n", true]);
      await folderOf("flow/in", { a: "a b\n" });
      await folderOf("flow", {
        "e.yml": WITH_PIP,
        "p.toml": `budget = 50\nout = "out"\nfolder = "in"
[[step]]\npool = "lab"\nimage = "${tag}"\ncommand = ["tr", "a", "c"]
[[step]]\npool = "lab"\nenv = "e.yml"\ncommand = ["tabulate", "-f", "tsv"]`,
      });
      await succeed("pipeline", "run", path("flow", "p.toml"));
      expect(await read("flow", "out", "0.out")).to.equal("c\tb\n");
    } finally {
      await registry.stop();
    }
  });
});
