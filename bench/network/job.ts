import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { filePassword, writeKeystore } from "@conun/sdk/node";
import { median, round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";
import { atHome } from "../plan/timing.ts";
import { loop } from "../plan/work.ts";
import type { Members } from "./members.ts";

const RUNS = 5;
const TRIED_TURNS = 20_000_000;

/** `job run` of a task that takes a second, with two workers there, until its result is printed. */
export async function job({ hosts: [host, , payer], path, conun, context }: Members): Promise<Row[]> {
  const program = await loop();
  const { seconds } = await atHome({ program, inputs: [`${TRIED_TURNS}`] }, context);
  const [file, wallet, password] = ["loop.wasm", "wallet.json", "password"].map((name) => join(path, name)) as [
    string,
    string,
    string,
  ];
  writeFileSync(file, program.bytes);
  writeFileSync(password, "a wallet of a benchmark", { mode: 0o600 });
  await writeKeystore(wallet, payer.folder.keys.account, [filePassword(password)]);
  await host.process.end();
  host.start("--no-index", "--workers", "2");
  await host.process.line();

  const who = ["--network", payer.url, "--wallet", wallet, "--password-file", password, "--yes"];
  const shown: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const began = performance.now();
    const command = conun(["job", "run", file, "--input", "-", ...who], `${Math.round(TRIED_TURNS / seconds) + run}`);
    await command.line();
    shown.push((performance.now() - began) / 1000);
    if ((await command.ended) !== 0) throw new Error(`job run has failed:\n${command.log}`);
  }
  const note = `median of ${RUNS}, the wallet's password included`;
  return [{ name: "job_s", value: round(median(shown)), unit: "s", goal: 6, note }];
}
