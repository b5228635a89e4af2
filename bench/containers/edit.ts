// The bytes that a requester sends to storage for a Python job, after an edit of its script.
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { Conun, conunPaths, loadNetwork } from "@conun/sdk/node";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { withLab } from "./lab.ts";

const script = (factor: number): string =>
  `# /// script\n# dependencies = ["numpy==2.6.0"]\n# ///\nimport numpy\nprint(numpy.arange(int(input())).sum() * ${factor})\n`;

export const editRows = ({ signal }: BenchContext): Promise<Row[]> =>
  withLab(async ({ env, folder }) => {
    const network = await loadNetwork("local", { paths: conunPaths(env) });
    const service = new URL(network.storage[0] as string);
    let sent = 0;
    await using counter = createServer((client) => {
      const server = connect(Number(service.port), service.hostname);
      client.on("data", ({ length }) => {
        sent += length;
      });
      client.on("error", () => server.destroy()).unref();
      server.on("error", () => client.destroy()).unref();
      client.pipe(server).pipe(client);
    });
    await new Promise<void>((listening) => counter.listen(0, "127.0.0.1", listening));
    const storage = `http://127.0.0.1:${(counter.address() as AddressInfo).port}`;

    const kilobytes: number[] = [];
    for (const factor of [1, 2]) {
      const path = join(folder, "sum.py");
      await writeFile(path, script(factor));
      await using conun = await Conun.connect({ network, storage });
      sent = 0;
      const job = await conun.map(path, ["5"], { native: true, pool: "lab", signal });
      kilobytes.push(sent / 1000);
      for await (const result of job.results({ signal })) {
        if (result.text() !== `${10 * factor}\n`) throw new Error(`the script printed ${result.text()}`);
      }
    }
    const [first = 0, second = 0] = kilobytes;
    const note = `the first job sent ${Math.round(first / 1000)} MB`;
    return [{ name: "edit_upload_kb", value: round(second), unit: "kB", goal: 100, note }];
  });
