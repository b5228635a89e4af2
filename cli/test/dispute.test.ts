import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Address,
  answerDemand,
  answerOutput,
  getDisputeEvents,
  getRestingRewards,
  type Hex,
  settle,
} from "@conun/sdk";
import type { Demand } from "@conun/sdk/internal";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { toHex } from "@conun/vm";
import { expect } from "chai";
import { liar, Opponent, wanderer } from "../../sdk/test/dispute/lib/opponents.ts";
import { CLOCKS, GameStage, type Staged, type StagedTask } from "../../sdk/test/dispute/lib/stage.ts";
import { timeText } from "../src/output/output.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const TASK = { turns: 30, value: 5 };

describe("conun audit-job and conun dispute", function () {
  this.timeout(90_000);
  const folder = temporaryFolder();
  let stage: GameStage;
  let storage: StorageService;
  let url: string;
  let wrong: Staged;
  let right: Staged;
  let withheld: Staged;
  let named: Staged;

  before(async () => {
    storage = createStorageService({ dataDir: null });
    [stage] = await Promise.all([GameStage.start(), storage.start()]);
    url = storage.url;
    const kept = { storage: storage.storage };
    const lies = new Map([[1, { ...TASK, value: 6 }]]);
    wrong = await stage.reveal({ tasks: [TASK, TASK, TASK], lies, ...kept });
    right = await stage.reveal({ tasks: [TASK, { turns: 3, value: 1 }], ...kept });
    withheld = await stage.reveal({ tasks: [TASK, TASK], lies, ...kept, withheld: true });
    named = await stage.reveal({ tasks: [TASK, TASK], lies, ...kept });
  });
  after(async () => {
    await stage.stop();
    await storage.stop();
  });

  /** Runs a command on the stage's network; its JSON, and what it exits with. */
  const run = async (...args: string[]): Promise<{ code: number; json: Record<string, unknown>; stderr: string }> => {
    const deployment = folder.path("deployment.json");
    await writeFile(deployment, JSON.stringify(stage.deployment));
    const network = ["--rpc", stage.anvil.url, "--deployment", deployment, "--storage", url];
    const { code, stdout, stderr } = await conun([...args, ...network, "--output", "json"], folder.env());
    return { code, json: stdout === "" ? {} : (JSON.parse(stdout) as Record<string, unknown>), stderr };
  };

  /** The first demand about a result, once there is one. */
  const demanded = async ({ ref }: Staged): Promise<Demand> => {
    const { client } = await stage.worker();
    for (;;) {
      for await (const { events } of getDisputeEvents(client, { jobId: ref.jobId, names: ["ChunkDemanded"] })) {
        for (const event of events) if (event.name === "ChunkDemanded") return event;
      }
      await sleep(50);
    }
  };

  it("a right job is found right, whole or in part", async () => {
    const whole = await run("audit-job", right.ref.jobId);
    expect(whole.code, whole.stderr).to.equal(0);
    expect(whole.json).to.include({ ok: true, recomputed: 2 });
    const part = await run("audit-job", right.ref.jobId, "--share", "0.1");
    expect(part.json).to.include({ ok: true, recomputed: 1 });
    expect((part.json.results as { verdict: string }[])[0]?.verdict).to.equal("sampled");
    expect((await run("audit-job", right.ref.jobId, "--share", "2")).code).to.equal(2);
  });

  it("withheld results are told by computing all of them, and not by a share", async () => {
    const part = await run("audit-job", withheld.ref.jobId, "--share", "0.1");
    expect(part.code).to.equal(6);
    expect(part.stderr).to.include("RESULTS_WITHHELD");
    const whole = await run("audit-job", withheld.ref.jobId);
    expect(whole.code).to.equal(6);
    expect(whole.stderr).to.include("RESULTS_WRONG");
    expect((whole.json.results as { verdict: string }[])[0]?.verdict).to.equal("ask");

    const challenging = run("audit-job", withheld.ref.jobId, "--challenge", "--yes");
    await demanded(withheld);
    await stage.pass(CLOCKS.answer + 600);
    const refuted = await challenging;
    expect(refuted.code, refuted.stderr).to.equal(0);
    expect(refuted.stderr).to.include("refuted, because the data was not published");
    expect(refuted.json).to.deep.include({ ok: true, games: [] });
  });

  it("outputs that no storage serves are asked for within what they may cost", async () => {
    const ask = (job: string, coins: string) =>
      run("dispute", "outputs", job, "--max-coins", coins, "--out", folder.path(job), "--yes");
    const stored = await ask(right.ref.jobId, "0");
    expect(stored.json, stored.stderr).to.include({ ok: true, written: 2, spent: "0" });
    const lacking = await stage.reveal({ tasks: [TASK], storage: storage.storage, withheld: true });
    const poor = await ask(lacking.ref.jobId, "0");
    expect(poor.code).to.equal(6);
    expect(poor.json).to.deep.include({ written: 0, unshown: [{ batch: 0, reason: "coins" }] });
    const asking = ask(lacking.ref.jobId, "1");
    const asked = await demanded(lacking);
    const { truth } = lacking.tasks[0] as StagedTask;
    const { output } = await truth.at((await truth.end()).steps, (machine) => machine.result());
    const answer = answerOutput(lacking.tree, lacking.leaves, 0, output, 0);
    await answerDemand((await stage.worker()).client, { asked, spec: lacking.spec, answer });
    const shown = await asking;
    expect(shown.json, shown.stderr).to.include({ ok: true, written: 1 });
    expect((await run("dispute", "withdraw")).json, "it took the rest out").to.include({ ok: true, amount: "0" });
  });

  it("a chunk that is demanded is written once it is shown", async () => {
    const { ref, tree, leaves, tasks, spec } = right;
    const args = ["dispute", "request", ref.jobId, "--batch", "0", "--position", "1"];
    const priced = await run(...args, "--dry-run");
    expect(BigInt(priced.json.payment as string) > 0n, priced.stderr).to.equal(true);
    const file = folder.path("chunk");
    const asking = run(...args, "--out", file, "--yes");
    const asked = await demanded(right);
    const { truth } = tasks[1] as StagedTask;
    const { output } = await truth.at((await truth.end()).steps, (machine) => machine.result());
    await answerDemand((await stage.worker()).client, {
      asked,
      spec,
      answer: answerOutput(tree, leaves, 1, output, 0),
    });
    const { code, json, stderr } = await asking;
    expect(code, stderr).to.equal(0);
    expect(json).to.include({ kind: "chunk", length: output.length, data: toHex(output) });
    expect(toHex(await readFile(file))).to.equal(toHex(output));

    // It stands on the chain: nobody is asked, or paid, again.
    const again = await run(...args);
    expect(again.json, again.stderr).to.include({ kind: "chunk", data: toHex(output) });
    expect((await run("dispute", "request", ref.jobId, "--batch", "9", "--yes")).stderr).to.include(
      "no revealed result",
    );
  });

  it("a position that somebody names is challenged", async () => {
    const { jobId } = named.ref;
    const open = (position: number, ...more: string[]) =>
      run("dispute", "open", jobId, "--batch", "0", "--position", `${position}`, ...more);
    const priced = await open(1, "--dry-run");
    expect(priced.json, priced.stderr).to.include({ ok: true, dryRun: true });
    expect(BigInt(priced.json.bonds as string) > 0n).to.equal(true);
    const right = await open(0, "--yes");
    expect(right.code).to.equal(2);
    expect(right.stderr).to.include("Position 0 is right").and.to.include("wrong positions: 1");
    expect((await open(2, "--yes", "--force")).stderr).to.include("Batch 0 has 2 tasks: there is no position 2");
    expect((await open(1, "--slot", "3", "--yes")).stderr).to.include("no result in slot 3");
    const challenger = (await stage.client(0)).address as Address;
    const game = { ...named.ref, position: 1n, challenger };
    const opponent = new Opponent((await stage.worker()).client, named, game, liar(named, 300));
    const opening = open(1, "--yes");
    await opponent.play("defender", AbortSignal.timeout(60_000));
    const { code, json, stderr } = await opening;
    expect(code, stderr).to.equal(0);
    expect(json).to.include({ ok: true, refuted: true, gameId: opponent.id, ending: "step" });
  });

  it("a game is followed until it is over", async () => {
    const stranger = await stage.stranger();
    const game = { ...right.ref, position: 0n, challenger: stranger.address as Address };
    const [attack, defence] = [wanderer(() => 0), liar(right, 0)];
    const challenger = new Opponent(stranger, right, game, attack);
    const defender = new Opponent((await stage.worker()).client, right, game, defence);
    await challenger.challenge();
    const following = run("dispute", "show", challenger.id, "--follow");
    const signal = AbortSignal.timeout(60_000);
    await Promise.all([challenger.play("challenger", signal), defender.play("defender", signal)]);
    const { json, stderr } = await following;
    expect(json.end, stderr).to.include({ ending: "step" });
    for (const said of ["says that position 0", "names 63 states", "ends in another state", "wins"]) {
      expect(stderr).to.include(said);
    }
  });

  it("a wrong result is named, refuted with consent, explained, and shown by a bundle", async () => {
    const { jobId } = wrong.ref;
    const named = await run("audit-job", jobId);
    expect(named.code).to.equal(6);
    expect((named.json.results as { wrongTasks: number[] }[])[0]?.wrongTasks).to.deep.equal([1]);
    expect((await run("audit-job", jobId, "--challenge", "--dry-run")).code).to.equal(6);
    expect((await run("dispute", "list", "--job", jobId)).json.games).to.deep.equal([]);

    const challenger = (await stage.client(0)).address as Address;
    const game = { ...wrong.ref, position: 1n, challenger };
    const opponent = new Opponent((await stage.worker()).client, wrong, game, liar(wrong, 300));
    const [refuted] = await Promise.all([
      run("audit-job", jobId, "--challenge", "--yes"),
      opponent.play("defender", AbortSignal.timeout(60_000)),
    ]);
    expect(refuted.code, refuted.stderr).to.equal(0);
    expect(refuted.json.ok).to.equal(true);
    expect((refuted.json.games as { gameId: Hex; won: boolean }[])[0]).to.include({ gameId: opponent.id, won: true });

    expect(refuted.stderr).to.include(`conun dispute reward ${jobId}`);
    const { json: claimed, stderr } = await run("dispute", "reward", jobId, "--dry-run");
    expect(claimed.results, stderr).to.have.length(1);
    const resting = (claimed.rewards as { amount: string; paid: boolean }[]).map(({ amount, paid }) => [amount, paid]);
    expect(resting.at(-1)).to.deep.equal([`${wrong.spec.bond / 2n}`, false]);

    const { json: list } = await run("dispute", "list", "--job", jobId);
    expect((list.games as { gameId: Hex; state: string }[])[0]).to.include({ gameId: opponent.id, state: "over" });
    const { json: shown } = await run("dispute", "show", opponent.id);
    expect(shown).to.include({ ok: true, gameId: opponent.id, task: 1, position: 1, decision: null });
    const { json: told } = await run("dispute", "explain", opponent.id);
    expect(told.decision).to.include({ step: 299, right: false });
    expect((told.transactions as unknown[]).length).to.equal(15);
    expect((await run("dispute", "show", `0x${"12".repeat(32)}`)).stderr).to.include("GAME_UNKNOWN");
    expect((await run("dispute", "list", "--job", `0x${"12".repeat(32)}`)).stderr).to.include("JOB_UNKNOWN");

    const file = folder.path("evidence.json");
    expect((await run("dispute", "evidence", opponent.id, "--out", file)).code).to.equal(0);
    expect((await run("dispute", "evidence", opponent.id, "--out", file)).code).to.equal(0);
    // A third party has the file and no network.
    const offline = await conun(["dispute", "verify-evidence", file, "--trace", "3"], folder.env());
    expect(offline.code, offline.stderr).to.equal(0);
    const { place } = told.decision as { place: string };
    expect(offline.stdout).to.include("is wrong").and.to.include(place);
    const bundle = JSON.parse(await readFile(file, "utf8"));
    expect(bundle.said.output).to.be.a("string");
    await writeFile(file, JSON.stringify({ ...bundle, result: { ...bundle.result, totalSteps: "1" } }));
    const tampered = await conun(["dispute", "verify-evidence", file, "--fast"], folder.env());
    expect(tampered.code).to.equal(6);
    expect(tampered.stderr).to.include("EVIDENCE_INVALID").and.to.include("leaf");
    expect(tampered.stdout).to.include("proves nothing").and.not.to.include("is wrong");
    await writeFile(file, "{}");
    expect((await conun(["dispute", "verify-evidence", file], folder.env())).code).to.equal(6);

    const [{ releaseAt = 0 } = {}] = (await getRestingRewards(await stage.client(0), { accounts: [challenger] })).slice(
      -1,
    );
    expect(refuted.stderr)
      .to.include(`before ${timeText(releaseAt)}`)
      .and.to.include(`job get ${jobId} --final`);
    // The job is somebody else's.
    const worker = await stage.redo(wrong, storage.storage);
    const getting = run("job", "get", jobId, "--final", "--out", folder.path("redone"));
    await settle(worker, { spec: wrong.spec, batches: [0n] });
    const got = await getting;
    expect(got.json, got.stderr).to.include({ ok: true, written: 3 });
    expect(got.stderr)
      .to.include("batch 0, slot 0: opened your challenger commitment")
      .and.to.include(timeText(releaseAt));
    const { json: again } = await run("dispute", "reward", jobId);
    expect(again.results).to.deep.equal([{ jobId, batch: 0, slot: 0, turn: 0, found: "none" }]);

    await storage.stop();
    const { json: bare } = await run("dispute", "explain", opponent.id);
    expect(bare.decision).to.equal(null);
    expect(bare.notComputed).to.match(/could not be fetched/);
    expect(bare.transactions).to.deep.equal(told.transactions);
  });
});
