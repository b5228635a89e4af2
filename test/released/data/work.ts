import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pack } from "./archive.ts";
import { happens, home, nextBlock, postedBy, request, startMarket, stopClock } from "./market.ts";
import { FREE_PORTS, type Release } from "./release.ts";

const say = (line: string) => process.stderr.write(`${line}\n`);

/** Records the evidence bundle of a dispute against a dishonest worker. */
export async function recordEvidence(release: Release, folder: string, out: string): Promise<void> {
  const place = home(folder, "judged", {});
  const free = ["--port", "0", ...FREE_PORTS];
  const network = release.start("conun", ["dev", "--workers", "0", "--forgers", "1", ...free], place);
  await network.first();
  // A forger reads the first half of its input: of 1009 that is 10.
  writeFileSync(join(place, "inputs.txt"), "1009\n");
  const map = ["job", "map", release.path("examples/primes/primes.wasm"), "--lines", "inputs.txt", "--budget", "1"];
  const judged = ["--resolver", "proofs", "--window", "1200", "--no-wait", "--yes"];
  const jobId = String((await release.run("conun", [...map, ...judged], place)).jobId);
  await release.run("conun", ["job", "get", jobId, "--revealed", "--out", "forged"], place);
  await release.start("conun", ["audit-job", jobId, "--challenge", "--yes"], place).ended;
  const { games } = (await release.run("conun", ["dispute", "list", "--job", jobId], place)) as {
    games: readonly { readonly gameId: string }[];
  };
  mkdirSync(join(folder, "evidence"));
  const file = join(folder, "evidence", "evidence.json");
  await release.run("conun", ["dispute", "evidence", String(games[0]?.gameId), "--out", file], place);
  await network.end("SIGTERM");
  pack(join(folder, "evidence"), join(out, "evidence.br"));
}

/** Records a worker, a requester and a storage service that are interrupted with jobs open, and their chain. */
export async function recordWork(release: Release, folder: string, out: string): Promise<void> {
  const { requester, worker, topics, map, save } = await startMarket(release, folder, "work");
  say("network, storage and stake are there");

  // Long times to reveal and to answer: they grow with what a task may take.
  const proofs = ["--resolver", "proofs", "--steps", "20000000000", "--bond", "50", "--audit-rate", "0"];
  const working = release.start("conun-worker", ["start"], worker);
  await working.first();

  const finished = await release.run("conun", map("finished", [10, 1000, 100_000], "--votes"), requester);
  say("a job is finished");
  const jobs: Record<string, string> = { finished: String(finished.jobId) };
  for (const name of ["revealed", "challenged"]) {
    const posted = await release.run("conun", map(name, [2000], ...proofs, "--window", "3600", "--no-wait"), requester);
    jobs[name] = String(posted.jobId);
    await happens(`${name}: a reveal`, [topics.ResultRevealed, jobs[name]], working);
  }
  say("two results are revealed");
  await stopClock();
  // Nobody else takes the second slot: the worker waits for that before it reveals.
  const waiting = release.start("conun", map("committed", [3000, 4000], ...proofs, "--replicas", "2"), requester);
  jobs.committed = await postedBy(waiting);
  await happens("committed: a commitment", [topics.ResultCommitted, jobs.committed], working, nextBlock);
  const interrupted = await waiting.end("SIGINT");
  working.signal("SIGSTOP");
  const last = await release.run(
    "conun",
    map("claimed", [40_000_000], ...proofs, "--execute-timeout", "1800", "--no-wait"),
    requester,
  );
  jobs.claimed = String(last.jobId);
  // One block at a time, so that the commitment cannot follow the claim.
  await request("evm_setAutomine", false);
  working.signal("SIGCONT");
  await happens("claimed: a claim", [topics.BatchClaimed, jobs.claimed], working, nextBlock);
  await working.end("SIGKILL");
  await request("anvil_dropAllTransactions");
  await request("evm_setAutomine", true);
  say(`the requester left with ${interrupted}; the worker is gone`);
  const place = ["--batch", "0", "--position", "0", "--force", "--yes"];
  const challenging = release.start("conun", ["dispute", "open", String(jobs.challenged), ...place], requester);
  await happens("challenged: a challenge", [topics.PositionChallenged], challenging);
  await challenging.end("SIGKILL");
  await save(out, { jobs });
}
