// A user's program in a lab: it sends the inputs in its arguments, one after the other, to the program of an earlier job.
import { Conun } from "@conun/sdk/node";

const [id, ...inputs] = process.argv.slice(2);
await using conun = await Conun.connect();
const stream = await conun.stream(await (await conun.attach(id)).program(), { name: "search" });
for (const input of inputs) await stream.submit(input);
await stream.close();
