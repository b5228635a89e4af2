import { once } from "node:events";
import { cpSync, existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../../../scripts/lib/workspace.ts";
import { writeChannel } from "../../lib/conda-channel.ts";
import type { Computer } from "../../lib/lab.ts";
import { ON_CONUN, startPython, succeeded } from "../../lib/snakemake.ts";

/** Like the real one, it finds its index beside the genome. */
const aligner = (version: string) => ({
  name: "bwa",
  version,
  files: {
    "bin/bwa": `#!/bin/sh
[ "$1" != --version ] || exec echo bwa ${version}
echo mapping >&2
printf '%s on %s threads\\n' "$1" "$2"
cat "$3.bwt" "$4"
`,
  },
});

function serve(folder: string) {
  return createServer((request, response) => {
    try {
      response.end(readFileSync(join(folder, `${request.url}`)));
    } catch {
      response.writeHead(404).end();
    }
  }).listen(0, "127.0.0.1");
}

/** Runs a workflow like Snakemake's tutorial unchanged, with the pinned versions of a remote wrapper. */
export async function runTutorial(laptop: Computer): Promise<void> {
  const folder = join(laptop.folder, "tutorial");
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  cpSync(at("python/tests/tutorial"), folder, { recursive: true });
  const channel = join(laptop.folder, "channel");
  await writeChannel(channel, [aligner("1.0"), aligner("2.0")]);
  const environment = join(folder, "wrappers/v1/count/environment");
  writeFileSync(`${environment}.yaml`, `channels: [${channel}, nodefaults]\ndependencies: [bwa]\n`);
  writeFileSync(`${environment}.linux-64.pin.txt`, `@EXPLICIT\nfile://${channel}/noarch/bwa-1.0-0.tar.bz2\n`);
  await using server = serve(join(folder, "wrappers"));
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

  const options = ["--wrapper-prefix", url, "--config", `wrappers=${url}`];
  const { log } = await succeeded(startPython(laptop, folder, [...ON_CONUN, ...options]));

  const sample = (name: string) => `bwa 1.0\n@RG\\tID:${name} on 2 threads\nindex\nreads of ${name}\n`;
  expect(read("report/summary.txt"), log).to.equal(`Reads by sample\n${sample("A")}${sample("B")}`);
  expect(read("logs/map/A.log")).to.equal("mapping\n");
  expect(read("benchmarks/A.tsv")).to.match(/^s\t.*\n\d.*\n$/);
  expect(existsSync(join(folder, "mapped/A.txt"))).to.equal(false);
  expect(statSync(join(folder, "counted/A.txt")).mode & 0o222).to.equal(0);
}
