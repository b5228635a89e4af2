import { copyFileSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { Settings } from "@conun/cli-kit/internal";
import { con, toUnits } from "@conun/sdk";
import { expect } from "chai";
import { mattersOf } from "../../src/alerts/matters.ts";
import { initialise } from "../../src/commands/initialise.ts";
import { pauseCommand, resumeCommand } from "../../src/commands/pause.ts";
import { stakeAdd, stakeAllocate, stakeSetup, stakeShow } from "../../src/commands/stake.ts";
import { startCommand } from "../../src/commands/start.ts";
import { statusCommand } from "../../src/commands/status.ts";
import { loadConfig } from "../../src/config/load.ts";
import { stateChecks } from "../../src/doctor/state.ts";
import type { WorkerErrorCode } from "../../src/errors.ts";
import { environmentOf } from "../../src/installation/service/environment.ts";
import { SCHEMA_VERSION } from "../../src/store/database.ts";
import { Notes } from "../../src/store/notes.ts";
import { HIDDEN, type Scene } from "./advice-scene.ts";
import { testPostgres } from "./postgres.ts";
import { until } from "./wait.ts";

/** Errors whose advice is one act, and that act. */
export interface Trial {
  readonly title: string;
  /** By error, the words of its advice that are followed: if they change, the act has to be looked at. */
  readonly follows: Partial<Record<WorkerErrorCode, RegExp>>;
  readonly needsPostgres?: true;
  /** Begins and ends with a worker that runs. */
  readonly act: (scene: Scene) => Promise<void>;
}

const LOOK = "It asks to look at something, and the worker goes on.";
const REPORT = "It asks for a report, and the worker goes on.";

/** Errors that advise nothing which touches worker, key, journal or stake, and why that is so. */
export const NO_ACT: Partial<Record<WorkerErrorCode, string>> = {
  USAGE: "It asks to read the help.",
  WRITE_FAILED: "It concerns the output of a command, and the worker goes on.",
  JOIN_CODE_WRONG: "A code is copied to a seat, which has neither key nor journal.",
  MAY_BE_SWITCHED_OFF: "It concerns only a machine that has no stake yet.",
  SEAT_NOT_OUT: LOOK,
  OWNER_BUSY: "It asks to wait; the worker goes on meanwhile.",
  STEP_PAST: LOOK,
  PROGRAM_MISMATCH: "Nothing is to be done.",
  INPUTS_MISMATCH: "Nothing is to be done.",
  MATERIAL_UNAVAILABLE: LOOK,
  OUTPUT_NOT_STORED: LOOK,
  HOST_FAILURE: LOOK,
  SERVICE_FAILED: LOOK,
  SECOND_COMMITMENT: REPORT,
  REPLAY_DIFFERS: REPORT,
  UPDATE_UNDONE: REPORT,
  RELEASE_REFUSED: "An archive is copied again; nothing was changed.",
};

const DEADLINE = /before \d{4}-\S+Z, or up to (\d+) CON can be lost/;
const journalOf = (scene: Scene): string => scene.loaded.databaseFile;
const alertsOf = (scene: Scene) => mattersOf(scene.worker?.status() ?? expect.fail(), 0n);

/** No trial may live on what an earlier one has left beside the journal. */
function removeSpares({ loaded: { stateDir } }: Scene): void {
  for (const name of readdirSync(stateDir)) if (name.startsWith("worker.db.")) rmSync(join(stateDir, name));
}

function edit<T>(scene: Scene, change: (database: DatabaseSync) => T): T {
  using database = new DatabaseSync(journalOf(scene));
  return change(database);
}

async function doctorSays(scene: Scene): Promise<string> {
  const results = (await Promise.all(stateChecks(scene.loaded).map(({ run }) => run()))).flat();
  return results.flatMap(({ level, name, detail }) => (level === "fail" ? `${name}: ${detail}` : [])).join("\n");
}

async function addStake(scene: Scene, amount: string): Promise<void> {
  await stakeAdd(scene.context, amount, scene.wallet);
  scene.added += toUnits(con(amount));
}

/** In the order in which they are tried. */
export const TRIALS: readonly Trial[] = [
  {
    title: "sends CON, stakes more with --yes, and changes the operator's part",
    follows: {
      CONFIRMATION_MISSING: /give --yes/,
      BALANCE_TOO_LOW: /^Send CON to the wallet/,
      STAKE_TOO_LOW: /stake add/,
      OPERATOR_KNOWN: /^Change its allocation with `conun-worker stake allocate`\.$/,
      OPERATOR_UNKNOWN: /stake show`, and authorise the operator/,
      STAKE_NOT_ADVISED: /give an amount/,
    },
    async act(scene) {
      const { context, operator, owner, wallet } = scene;
      await scene.fails("BALANCE_TOO_LOW", () => stakeAdd(context, "1500", wallet));
      await scene.fund("500");
      await addStake(scene, "1500");
      await scene.fails("OPERATOR_UNKNOWN", () => stakeAllocate(context, owner, "1", wallet));
      await stakeShow(context, {});
      // The contracts keep what is reserved.
      await scene.fails("INSUFFICIENT_ALLOTMENT", () => stakeAllocate(context, operator, "1", wallet));
      await stakeAllocate(context, operator, "20", wallet);
      await stakeSetup(context, "1000", wallet);
    },
  },
  {
    title: "pauses for a time, and calls init with a password",
    follows: { PAUSE_WRONG: /2h/, PASSWORD_EMPTY: /^Choose one/ },
    async act(scene) {
      await scene.fails("PAUSE_WRONG", () => pauseCommand(scene.context, ["soon"]));
      await pauseCommand(scene.context, ["2h"]);
      await scene.holdsAll();
      await resumeCommand(scene.context);
      const { operator } = await initialise(scene.context, { password: [async () => "another one"] });
      expect(operator).to.equal(scene.operator);
    },
  },
  {
    title: "stops it, and starts it again as it was: by hand, as a service would, or after an update",
    follows: {
      WORKER_LOCKED: /^Leave it running.*same state directory/,
      INTERRUPTED: /^Run it again/,
      SERVICE_UNAVAILABLE: /run `conun-worker start`/,
      SERVICE_CHANGED: /key and state directory stay the same/,
      UPDATE_ELSEWHERE: /^Update it as it was installed/,
    },
    async act(scene) {
      await scene.fails("WORKER_LOCKED", () => scene.launch());
      await scene.stop();
      const [first] = (await scene.said(statusCommand)).split("\n");
      expect(first).to.match(
        /^The worker does not run; 1 result stays open, 2 results are committed and not revealed: /,
      );
      expect(DEADLINE.exec(first ?? "")?.[1]).to.equal("30");
      const env = { ...environmentOf(scene.loaded), CONUN_CONFIG_DIR: scene.folder, CONUN_DATA_DIR: scene.folder };
      await scene.start(loadConfig({ env }));
    },
  },
  {
    title: "changes the configuration, and starts again",
    follows: {
      CONFIG_INVALID: /^Correct the key/,
      FLEET_UNREACHABLE: /fleet\.port to a free port/,
      PHONES_UNREACHABLE: /`phones\.port`/,
      NOTHING_TO_WATCH: /`accept\.resolvers`/,
      ALERTS_UNSET: /`alerts\.command`/,
      ALERT_UNDELIVERED: /`alerts\.command`/,
      KEEPER_NOT_FOUND: /Set watch\.coins_per_con/,
    },
    async act(scene) {
      await scene.fails("CONFIG_INVALID", () => scene.restart({ "work.cores": "many" }));
      await scene.restart({
        ...{ "work.cores": 1, "fleet.port": 0, "phones.port": 0, "watch.coins_per_con": "1" },
        // Else the result that pays next to nothing would be settled a day later.
        "price.at_a_loss": true,
        "accept.resolvers": [scene.stage.deployment.disputeGame],
        "alerts.command": [process.execPath, "-e", "process.stdin.resume()"],
      });
    },
  },
  {
    title: "goes back to the version and to the network that the journal is of",
    follows: {
      JOURNAL_NEWER: /^Install that version again, and keep/,
      JOURNAL_OF_OTHER_CHAIN: /^Switch back to the journal's network/,
    },
    // There is one version and one chain here: it is the journal's marks that are changed, and changed back.
    async act(scene) {
      await scene.stop();
      edit(scene, (database) => database.exec(`PRAGMA user_version = ${SCHEMA_VERSION + 1}`));
      expect(await doctorSays(scene)).to.match(/^journal: .*schema version/);
      const told = await scene.said((context) =>
        scene.fails("JOURNAL_NEWER", () => startCommand(context, { drainSeconds: 0 })),
      );
      expect(told).to.match(DEADLINE);
      const mark = edit(scene, (database) => {
        database.exec(`PRAGMA user_version = ${SCHEMA_VERSION}`);
        const known = new Notes(database).get("chain")?.value;
        new Notes(database).set("chain", { chainId: 1 });
        return known;
      });
      await scene.fails("JOURNAL_OF_OTHER_CHAIN", () => scene.start());
      edit(scene, (database) => new Notes(database).set("chain", mark));
      await scene.start();
    },
  },
  {
    title: "lets the worker use what it could not",
    follows: { STATE_UNUSABLE: /Do not move or delete anything/ },
    // Whoever runs the tests may be root, whom no mode holds back: see access.test.ts for those.
    async act(scene) {
      await scene.stop();
      const blocked = { ...scene.loaded, stateDir: join(journalOf(scene), "below a file") };
      await scene.fails("STATE_UNUSABLE", () => scene.start(blocked));
      await scene.start();
    },
  },
  {
    title: "starts it with a journal whose first page is destroyed",
    follows: { JOURNAL_DAMAGED: /^Do not delete it\. Start the worker/ },
    async act(scene) {
      await scene.stop();
      writeFileSync(journalOf(scene), readFileSync(journalOf(scene)).fill(7, 0, 4096));
      expect(await doctorSays(scene))
        .to.match(/^journal: .*cannot be read/)
        .and.match(DEADLINE);
      const { damagedJournal = "" } = (await scene.start()).status();
      expect(existsSync(damagedJournal)).to.equal(true);
      expect(
        alertsOf(scene)
          .map(({ text }) => text)
          .join(),
      ).to.include(damagedJournal);
    },
  },
  {
    title: "puts a journal back that was moved away, once an alert has named deadline and amount",
    follows: { OPENING_MISSING: /^Copy the worker\.db .* as worker\.db\.old.*`conun-worker pause`/ },
    async act(scene) {
      await scene.stop();
      removeSpares(scene);
      const away = join(scene.folder, "away.db");
      renameSync(journalOf(scene), away);
      expect(await doctorSays(scene)).to.match(/^journal: .*is gone/);
      await scene.start();
      const alert = () => alertsOf(scene).find(({ key, text }) => key === "unopened" && DEADLINE.test(text));
      const { text, patienceMs } = await until("there is an alert", alert);
      expect([DEADLINE.exec(text)?.[1], patienceMs]).to.deep.equal([`${10 * HIDDEN}`, 0]);
      copyFileSync(away, `${journalOf(scene)}.old`);
    },
  },
  {
    title: "shares the journal with other hubs, and goes on alone again",
    follows: {
      SHARED_STORE_REFUSED: /^Correct store\.postgres/,
      JOURNAL_NOT_SHARED: /rename this one's journal in its folder to worker\.db\.old/,
      HUB_REPLACED: /^Start it again/,
      JOURNAL_SHARED: /^Set store\.postgres\. To run alone.*take over.*remove hub\.json/,
    },
    needsPostgres: true,
    async act(scene) {
      const url = new URL(await testPostgres());
      const shared: Settings = { "store.postgres": url.href };
      const alone: Settings = { "store.postgres": undefined };
      await scene.fails("SHARED_STORE_REFUSED", () => scene.restart({ "store.postgres": new URL("/none", url).href }));
      removeSpares(scene);
      // Another hub has begun the shared journal, and knows nothing of the results.
      scene.settings = { ...scene.settings, ...shared };
      await (await scene.launch({ ...scene.loaded, stateDir: scene.stage.folder() })).stop();
      await scene.fails("JOURNAL_NOT_SHARED", () => scene.start());
      renameSync(journalOf(scene), `${journalOf(scene)}.old`);
      await scene.start();
      await scene.holdsAll();
      await scene.fails("JOURNAL_SHARED", () => scene.restart(alone));
      removeSpares(scene);
      // As after HUB_REPLACED: it starts again, and takes what the shared journal has.
      await scene.restart(shared);
      await scene.stop();
      rmSync(join(scene.loaded.stateDir, "hub.json"));
      await scene.restart(alone);
    },
  },
];
