// A user's script: runs shell commands as a stream of container tasks, and prints what it has seen as JSON.
import { setTimeout as sleep } from "node:timers/promises";
import { Conun } from "@conun/sdk/node";

const [image, privacy] = process.argv.slice(2);
const isPrivate = privacy === "private";
const RANDOM = "cat /proc/sys/kernel/random/uuid";
const warnings: string[] = [];

await using conun = await Conun.connect();

const stream = await conun.stream(image, {
  image: true,
  command: ["sh"],
  private: isPrivate,
  onWarning: (text) => warnings.push(text),
});
// Only a result that comes through a job has a batch.
while ("batch" in (await stream.submit("sleep 3"))) await sleep(2_000);
const quick = [];
for (let task = 0; task < 12; task++) quick.push(await stream.submit(RANDOM));
const failed = await stream.submit("echo broken >&2; exit 3");
const large = await stream.submit("head -c 12000000 /dev/zero");
const long = await stream.submit(`echo before >&2; sleep 14; echo after >&2; ${RANDOM}`);
const { jobs } = await stream.close();

const lines = [];
const outputs = [];
for (const job of await Promise.all(jobs.map((id) => conun.attach(id)))) {
  for await (const entry of job.logs()) if (entry.kind === "line") lines.push(entry.text);
  for await (const result of job.results({ final: false, stream: true })) outputs.push(result.text());
}
const seen = {
  direct: quick.filter((result) => !("batch" in result)).length,
  unrecorded: [...quick, long].filter((result) => !outputs.includes(result.text())).length,
  failure: [failed.code, Buffer.from(failed.log).toString()],
  largeBytes: large.output.length,
  lines: lines.filter((line) => !line.startsWith("conun:")).sort(),
  warnings,
};
process.stdout.write(JSON.stringify(seen));
