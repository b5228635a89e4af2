import { readFileSync } from "node:fs";
import { expect } from "chai";
import { jobOptionsPage, pythonRequestPage } from "../../scripts/docs/job-options.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { describeOverpricing } from "../src/requester/plan/prices.ts";
import { acceptOptions } from "../src/requester/request/accept.ts";
import { refusalOf } from "../src/requester/request/check.ts";
import { toOptions } from "../src/requester/request/convert.ts";
import { FIELD_NAMES, FIELDS, keyOf, parseField } from "../src/requester/request/fields.ts";

const json = (value) => JSON.stringify(value, (_, one) => (typeof one === "bigint" ? `${one}n` : one));

function warningsOf(options, known = {}) {
  const warnings = [];
  acceptOptions(
    { ...options, onWarning: (text) => warnings.push(text) },
    { container: false, quorum: false, ...known },
  );
  return warnings;
}

describe("the job request", () => {
  it("is what Python's options and the reference were generated from", () => {
    for (const { file, make } of [pythonRequestPage, jobOptionsPage])
      expect(readFileSync(at(file), "utf8"), `${file}: run build:docs`).to.equal(make());
  });

  it("passes every field on, except those that build the program or name a script", () => {
    const samples = ["2", "0.5", "votes", "refund", "3.12", `0x${"12".repeat(32)}`, true];
    const dropped = FIELD_NAMES.filter((name) => {
      const value = FIELDS[name].kind !== "optOut" && samples.map((one) => parseField(name, one)).find(Boolean);
      return json(toOptions({ [name]: value })) === json(toOptions({}));
    });
    expect(dropped.join(" ")).to.equal(
      "native image env base python platform threads processes gpus gpuMemory disk mount models compare excludeFiles allowSecret",
    );
  });

  it("gives the JSON by which b15f5527 named an interrupted command's record", () => {
    const request = {
      seed: 7n,
      segmentSeconds: 9,
      keeper: true,
      relay: true,
      pool: "lab",
      memory: 1,
      name: "a",
      budget: 5n,
    };
    expect(json(toOptions(request))).to.equal(
      '{"budget":"5n","name":"a","limits":{"memoryBytes":1048576},"price":{},"timeouts":{},"pool":"lab","seed":"7n","checkpoints":{"seconds":9}}',
    );
  });

  it("reads values of the right type only", () => {
    expect([0.0000009, 0.1].map((amount) => parseField("budget", amount))).to.eql([9n * 10n ** 11n, 10n ** 17n]);
    expect([parseField("budget", 0.5), parseField("pool", 3), parseField("relay", false)]).to.eql([
      5n * 10n ** 17n,
      "3",
      false,
    ]);
    const wrong = {
      private: "true",
      python: 3.1,
      replicas: 1.5,
      budget: -1,
      pool: true,
      steps: [1],
      tolerance: 1,
      compareIgnore: "**/*.log",
      name: null,
    };
    for (const [name, value] of Object.entries(wrong)) expect(parseField(name, value), name).to.equal(undefined);
  });

  it("names what does not go together as the front end spells it", () => {
    const refusal = (request) => refusalOf(request, { spell: keyOf })?.message;
    expect(refusal({ gpuMemory: 1 })).to.equal("gpu_memory applies only to containers.");
    expect(refusal({ checkpoints: false, segmentSteps: 1n })).to.equal(
      "checkpoints cannot be used with segment_steps.",
    );
    expect(refusal({ pool: 1, private: true, auditRate: 0 })).to.include("audit_rate does not apply to private jobs");
    expect(refusal({ pool: 1, private: true, replicas: 1, native: false, memory: 4096 })).to.equal(undefined);
  });

  it("warns of what the SDK's releases accepted and ignored", () => {
    for (const [options, words] of [
      [{ tolerance: 0 }, "`tolerance` applies only to containers"],
      [{ compare: () => true }, "`compare` applies only to containers"],
      [{ retries: 2 }, "only to quorum jobs"],
      [{ limits: { steps: 1n, seconds: 1 } }, "beside a limit in steps"],
      [{ memory: 2048 }, "`memory` is not an option"],
      [{ gpus: 1 }, "`gpus` is not an option"],
      [{ limits: { memory: 2048 } }, "`limits.memory` is not an option"],
    ])
      expect(warningsOf(options).join()).to.include(words);
    const derived = { pool: 1, resolver: "votes", replicas: 1, limits: { steps: 1n, seconds: 1 }, checkpoints: false };
    expect(warningsOf(derived, { container: true, quorum: true })).to.eql([]);
  });
});

describe("a job with a key", () => {
  it("gets a warning if it pays for a far lower speed than its program has", () => {
    const simd = { tasks: 8, seconds: 1, meanSteps: 56n * 10n ** 9n, cut: false };
    expect(describeOverpricing({ key: "a" }, simd)).to.match(/costs about 19 times the network's price.*step.price/);
    expect(describeOverpricing({}, simd)).to.equal(undefined);
    expect(describeOverpricing({ key: "a", price: { stepPrice: 1n } }, simd)).to.equal(undefined);
    for (const seconds of [0, 10]) expect(describeOverpricing({ key: "a" }, { ...simd, seconds })).to.equal(undefined);
  });
});
