import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { clockMask } from "../src/requester/verify/clock-readings.ts";
import { compareResults } from "../src/requester/verify/compare-stored.ts";
import { outputWith } from "./support/outputs.ts";

const mask = clockMask({ from: Date.parse("2027-12-31T23:30Z"), until: Date.parse("2028-01-01T00:30Z") });

async function differences(a, b, tolerance = 1e-4) {
  const [one, other] = [{ output: await outputWith(...a) }, { output: await outputWith(...b) }];
  const found = await Array.fromAsync(compareResults(one, other, tolerance, "", undefined, mask));
  return found.map(([path, finding]) => `${path}: ${finding.values ? "rounding" : finding}`);
}

describe("dates and times in the outputs of two runs", () => {
  const hydra = (date, time, loss = "0.25") => {
    const folder = `outputs/${date}/${time.replaceAll(":", "-")}`;
    const log = `[${date} ${time},${time.slice(-2)}7][__main__][INFO] - loss ${loss}\n`;
    return [log, { [`${folder}/train.log`]: log, [`${folder}/.hydra/hydra.yaml`]: `output_dir: /app/${folder}\n` }];
  };

  it("may differ where they were read from the clock, also across the new year", async () => {
    for (const [a, b] of [
      ["logs/2027-12-31_23-45-07", "logs/2028-01-01_00-10-59"],
      ["2027-12-31T23:45:07.123456+00:00 done", "2028-01-01T00:10:59+00:00 done"],
      ["2028-01-01T08:45:07+09:00", "2028-01-01T09:10:59+09:00"],
      ["run-20271231T234507Z.csv", "run-20280101T001059Z.csv"],
      ["made on 2027/12/31", "made on 2028/01/01"],
      ["[Fri Dec 31 23:45:07 2027]", "[Fri Dec 31 23:51:30 2027]"],
      ["runs/Dec31_23-45-07_task", "runs/Jan01_00-10-59_task"],
      ["a\n23:45:07 INFO go\n[23:45:08] end", "a\n00:10:59 INFO go\n[00:11:00] end"],
      ['{"time": 1830296707.1234}', '{"time": 1830298259.98765}'],
    ]) {
      expect(await differences([a, {}], [b, {}]), a).to.eql([]);
    }
    expect(await differences(hydra("2027-12-31", "23:45:07"), hydra("2028-01-01", "00:10:59"))).to.eql([]);
  });

  it("hide no other difference", async () => {
    const [first, wrong] = [hydra("2027-12-31", "23:45:07"), hydra("2028-01-01", "00:10:59", "0.75")];
    expect(await differences(first, wrong)).to.eql([": number", "outputs/2027-12-31/23-45-07/train.log: number"]);
    for (const [a, b] of [
      ["peak on 2019-03-04", "peak on 2019-03-05"],
      ["due 2028-02-01 00:10:00", "due 2028-02-01 00:11:00"],
      ["2027-12-31 23:45:07", "2019-12-31 23:45:07"],
      ["sunrise 23:45:07", "sunrise 23:46:07"],
      ["2027-12-31 23:45:07,250\n", "2027-12-31 23:45:07,251\n"],
      ["2027-12-31 2345", "2027-12-31 2346"],
      ["count 1530296707", "count 1530296708"],
      ["count 51830296707", "count 51830296708"],
    ]) {
      expect(await differences([a, {}], [b, {}]), a).to.have.length(1);
    }
    expect(await differences(["", { "2019-03-04.csv": "1" }], ["", { "2019-03-05.csv": "1" }])).to.have.length(2);
    expect(await differences(["23:45:07 go", {}], ["23:45:08 go", {}], 0)).to.eql([": bytes"]);
  });

  it("pair files in their order, and miss none", async () => {
    const saved = (...files) => ["", Object.fromEntries(files.map(([time, text]) => [`2027-12-31_${time}.txt`, text]))];
    const first = saved(["23-40", "a"], ["23-41", "b"]);
    expect(await differences(first, saved(["23-41", "a"], ["23-42", "b"]))).to.eql([]);
    expect(await differences(first, saved(["23-41", "b"], ["23-42", "a"]))).to.have.length(2);
    expect(await differences(saved(["23-50", "a"]), first)).to.eql(["2027-12-31_23-41.txt: missing"]);
  });

  it("may differ in tqdm's bars, whose labels and final positions must agree", async () => {
    const fast = [
      "\rEpoch 0:   0%|          | 0/6 [00:00<?, ?it/s]",
      "\rEpoch 0:   0%|          | 0/6 [00:00<?, ?it/s, loss=0.5]",
      "\rEpoch 0:  83%|########3 | 5/6 [00:00<00:00, 46.78it/s, loss=0.5]",
      "\rEpoch 0: 100%|##########| 6/6 [00:00<00:00, 45.82it/s, loss=0.5]\n",
      "\r0it [00:00, ?it/s]",
      "\r5it [00:00, 47.16it/s]",
      "\r6it [00:00, 47.46it/s]\n",
      "\r  0%|          | 0/6 [00:00<?, ?batch/s]",
      "\r 83%|########3 | 5/6 [00:00<00:00, 49.69batch/s]",
      "\r100%|##########| 6/6 [00:00<00:00, 49.53batch/s]\n",
    ].join("");
    const slow = [
      "\rEpoch 0:   0%|          | 0/6 [00:00<?, ?it/s]",
      "\rEpoch 0:  33%|###3      | 2/6 [00:00<00:00, 13.67it/s]",
      "\rEpoch 0:  33%|###3      | 2/6 [00:00<00:00, 13.67it/s, loss=0.5]",
      "\rEpoch 0:  67%|######6   | 4/6 [00:00<00:00, 13.99it/s, loss=0.5]",
      "\rEpoch 0: 100%|##########| 6/6 [00:00<00:00, 14.02it/s, loss=0.5]",
      "\rEpoch 0: 100%|##########| 6/6 [00:00<00:00, 13.97it/s, loss=0.5]\n",
      "\r0it [00:00, ?it/s]",
      "\r2it [00:00, 13.83it/s]",
      "\r4it [00:00, 14.07it/s]",
      "\r6it [00:00, 14.15it/s]",
      "\r6it [00:00, 14.09it/s]\n",
      "\r  0%|          | 0/6 [00:00<?, ?batch/s]",
      "\r 33%|###3      | 2/6 [00:00<00:00, 14.19batch/s]",
      "\r 67%|######6   | 4/6 [00:00<00:00, 14.21batch/s]",
      "\r100%|##########| 6/6 [00:00<00:00, 14.20batch/s]",
      "\r100%|##########| 6/6 [00:00<00:00, 14.19batch/s]\n",
    ].join("");
    expect(await differences([fast, {}], [slow, {}])).to.eql([]);
    for (const [right, forged] of [
      ["loss=0.5", "loss=0.9"],
      ["Epoch 0:  33", "Epoch 1:  33"],
      ["6it [00:00, 14.09", "7it [00:00, 14.09"],
      ["6/6 [00:00<00:00, 14.19", "5/6 [00:00<00:00, 14.19"],
      ["\r2it", "\raccuracy 0.99\r2it"],
    ]) {
      expect(await differences([fast, {}], [slow.replace(right, forged), {}]), forged).to.have.length(1);
    }
  });

  it("may differ in Keras' lines, but a duration elsewhere may be a result", async () => {
    for (const [a, b, count] of [
      ["60/60 - 1s - 12ms/step - loss: 0.25", "60/60 - 0s - 950us/step - loss: 0.25", 0],
      ["1/1 ━━ \x1b[1m0s\x1b[0m 31ms/step", "1/1 ━━ \x1b[1m2s\x1b[0m 2s/step", 0],
      ["60/60 - 1s - 12ms/step - loss: 0.25", "60/60 - 2s - 31ms/step - loss: 0.75", 1],
      ["braking took 1.23 s", "braking took 1.87 s", 1],
      ["latency 12ms/step", "latency 31ms/step", 1],
    ]) {
      expect(await differences([a, {}], [b, {}]), a).to.have.length(count);
    }
  });

  it("may differ in TensorBoard's files, whose scalars must agree", async () => {
    // tensorboardX wrote a loss of 0.25 at step 1; later 0.250001, 0.75 and step 2; and 0.25 in 2018.
    const [first, rounded, ...wrong] = [
      "GAAAAAAAAACjf0siCQAA0CAHRttBGg1icmFpbi5FdmVudDoyw3v3PRoAAAAAAAAAEpvYLQkAABAhB0bbQRABKg0KCwoEbG9zcxUAAIA+M0r+WA==",
      "GAAAAAAAAACjf0siCQAA4KQIRttBGg1icmFpbi5FdmVudDoy5HRi+xoAAAAAAAAAEpvYLQkAACClCEbbQRABKg0KCwoEbG9zcxUiAIA+8kuYnw==",
      "GAAAAAAAAACjf0siCQAA4KQIRttBGg1icmFpbi5FdmVudDoy5HRi+xoAAAAAAAAAEpvYLQkAACClCEbbQRABKg0KCwoEbG9zcxUAAEA/uUd/jw==",
      "GAAAAAAAAACjf0siCQAA4KQIRttBGg1icmFpbi5FdmVudDoy5HRi+xoAAAAAAAAAEpvYLQkAACClCEbbQRACKg0KCwoEbG9zcxUAAIA+RoFq9Q==",
      "GAAAAAAAAACjf0siCQAA4OSfzdZBGg1icmFpbi5FdmVudDoynDuTdhoAAAAAAAAAEpvYLQkAACDln83WQRABKg0KCwoEbG9zcxUAAIA+oXZpCA==",
    ].map((text) => Buffer.from(text, "base64"));
    const one = ["", { "events.out.tfevents.1830296707.task.412.0": first }];
    const other = (bytes) => ["", { "events.out.tfevents.1830298259.task.90125.0": bytes }];
    expect(await differences(one, other(rounded))).to.eql(["events.out.tfevents.1830296707.task.412.0: rounding"]);
    for (const bytes of [...wrong, rounded.with(-1, 0), rounded.subarray(0, 40)]) {
      expect((await differences(one, other(bytes))).join()).to.match(/: (bytes|number)$/);
    }
  });

  it("may differ in a long, packed log", async () => {
    const log = (time, last) => ["", { "run.log.gz": gzipSync(`[2027-12-31 ${time}] step\n`.repeat(45_000) + last) }];
    expect(await differences(log("23:45:07", "ok"), log("23:50:00", "ok"))).to.eql([]);
    expect(await differences(log("23:45:07", "ok"), log("23:50:00", "bad"))).to.eql(["run.log.gz: words"]);
  });
});
