import { expect } from "chai";
import { pinned, withEarlierModels } from "../src/node/images/models/pinned.ts";
import { selectFiles } from "../src/node/images/models/selection.ts";
import { wantedModels } from "../src/node/images/models/wanted.ts";
import { parseField } from "../src/requester/request/fields.ts";
import { missingNetwork } from "../src/runtimes/missing-network.ts";

describe("the names of models", () => {
  const headerOf = (models) => ({ path: "a.py", header: `[tool.conun]\nmodels = ${models}` });

  it("come from a header and from the option, which wins for the same model", () => {
    expect(wantedModels(["b/b@v2:*.onnx", "b/b@v2:x/y.bin", "gpt2"], headerOf('["a/a@refs/pr/1", "b/b"]'))).to.eql([
      { name: "a/a", revision: "refs/pr/1", patterns: [] },
      { name: "b/b", revision: "v2", patterns: ["*.onnx", "x/y.bin"] },
      { name: "gpt2", revision: "main", patterns: [] },
    ]);
  });

  it("are refused if they are malformed or contradict each other", () => {
    for (const name of [
      "",
      "a/b/c",
      "./model",
      "/a",
      "a/..",
      "a/b@../c",
      "a/b--c",
      "-a",
      "a b",
      "a/b@",
      "https://a/b",
    ]) {
      expect(() => wantedModels([name]), name).to.throw("is not a list of names");
      expect(parseField("models", name), name).to.equal(undefined);
    }
    expect(() => wantedModels(undefined, headerOf('"a/b"'))).to.throw('header: "a/b" is not a list');
    expect(() => wantedModels(["a/b", "a/b@v1"])).to.throw("a/b has the revisions main and v1");
    expect(() => wantedModels(["a/b", "a/b:*.onnx"])).to.throw("both with and without files");
  });

  it("of a retry are those of its job, at the same commits unless it names others", () => {
    const commit = "a".repeat(40);
    const earlier = wantedModels(["a/a@v1", "b/b", "c/c"]).map((model) => pinned(model, commit));
    expect(withEarlierModels(wantedModels(["c/c@v2", "b/b:*.onnx"]), JSON.stringify(earlier))).to.eql([
      { name: "a/a", revision: "v1", patterns: [], commit },
      { name: "b/b", revision: "main", patterns: ["*.onnx"], commit },
      { name: "c/c", revision: "v2", patterns: [] },
    ]);
    for (const text of ["{", JSON.stringify([{ ...earlier[0], revision: "../x" }])])
      expect(() => withEarlierModels([], text)).to.throw("list of models is invalid");
  });

  it("are text or a list in a pipeline file", () => {
    const values = ["a/b,c/d", ["a/b", "c/d"], 7, [7]].map((value) => parseField("models", value));
    expect(values).to.eql(["a/b,c/d", "a/b,c/d", undefined, undefined]);
  });
});

describe("the files of a model", () => {
  const selected = (paths, ...patterns) => selectFiles(paths.split(" "), { name: "a/b", patterns }).join(" ");
  const COPIES = "tf_model.h5 flax_model.msgpack rust_model.ot onnx/model.onnx openvino/model.xml original/a.pth";

  it("leave out only copies of PyTorch's weights", () => {
    const needed = "config.json model.safetensors 2_Dense/pytorch_model.bin sparse_linear.pt spiece.model";
    expect(selected(`${needed} pytorch_model.bin ${COPIES}`)).to.equal(needed);
    const shards = "model-00001-of-00002.safetensors model.safetensors.index.json";
    expect(selected(`${shards} pytorch_model-00001-of-00002.bin pytorch_model.bin.index.json`)).to.equal(shards);
    const adapted = "adapter_model.safetensors pytorch_model.bin";
    expect(selected(`${adapted} ${COPIES}`)).to.equal(adapted);
    expect(selected(COPIES)).to.equal(COPIES);
  });

  it("have only the weights that a pattern names", () => {
    const paths = "config.json model.safetensors onnx/model.onnx onnx/model_q4.onnx";
    expect(selected(paths, "*q4.onnx")).to.equal("config.json onnx/model_q4.onnx");
    expect(selected(paths, "config.json")).to.equal("config.json");
    expect(selected(paths, "*")).to.equal(paths);
    expect(() => selected(paths, "*", "model.onnx")).to.throw("No file of the model a/b matches model.onnx");
  });
});

describe("a failure for lack of a network", () => {
  const reasonFor = (log) => missingNetwork(Buffer.from(log));

  it("is recognised at the end of a log", () => {
    for (const line of [
      "urllib.error.URLError: <urlopen error [Errno -3] Temporary failure in name resolution>",
      "curl: (6) Could not resolve host: example.org",
      "OSError: We couldn't connect to 'https://huggingface.co' to load the files",
    ]) {
      expect(reasonFor(`${"epoch\n".repeat(1000)}${line}\n`), line).to.include("tasks have none");
      expect(reasonFor(`${line}\n${"epoch\n".repeat(1000)}ValueError\n`), line).to.equal(undefined);
    }
  });
});
