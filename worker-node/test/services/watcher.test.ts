import { mock } from "node:test";
import type { ResultRoot } from "@conun/sdk";
import { expect } from "chai";
import { createLog } from "../../src/log.ts";
import { Watcher } from "../../src/services/watch/watcher.ts";
import type { Look } from "../../src/store/verdicts.ts";
import { suspectsOf } from "../../src/strategy/watch.ts";
import { account, assignmentOf, batchOf, jobOf, word } from "../lib/samples.ts";
import { holdTime } from "../lib/steady-time.ts";

const GAME = account(0x77);
const POLICY = { share: 1, requesters: [], resolvers: [GAME], maxBatchSeconds: 60, maxMemoryBytes: 2 ** 30 };

describe("the watcher", () => {
  afterEach(() => mock.restoreAll());

  it("tries a result ever less often that it cannot look at, and says so from the third time on", async () => {
    const time = holdTime();
    const revealed = { status: "revealed", resultRoot: word(1) as ResultRoot, totalSteps: 1n } as const;
    const batch = batchOf([assignmentOf(revealed)]);
    const job = jobOf({ resolver: GAME, challengeWindow: 1_000 }, [batch]);
    const skipped: Look[] = [];
    let looks = 0;
    const parts = {
      ...{ log: createLog("silent"), signal: new AbortController().signal, wake: () => undefined, concurrency: 1 },
      client: {
        ...{ chainId: 1, deployment: { market: account(1) } },
        get provider() {
          looks++;
          throw new Error("no answer");
        },
      },
      market: { jobs: [job], job: () => job },
      clock: { now: () => 0 },
      results: { idOf: () => word(3) },
      verdicts: { counts: () => [], put: (look: Look) => void skipped.push(look) },
      inspector: { inspect: () => Promise.reject(new Error("it does not come to that")) },
      choice: {
        ...{ passed: 0, policy: POLICY },
        choose: () => (skipped.length > 0 ? [] : suspectsOf(job, batch, POLICY, undefined)),
      },
      config: { watch: {} },
    };
    const watcher = new Watcher(parts as never);
    watcher.takeUp();
    for (let minute = 0; minute < 10; minute++) {
      watcher.round();
      await new Promise(setImmediate);
      time.tick(60_000);
    }
    expect(looks, "in ten minutes").to.equal(7);
    expect(skipped.map(({ verdict }) => verdict)).to.deep.equal(Array(5).fill("skipped"));
  });
});
