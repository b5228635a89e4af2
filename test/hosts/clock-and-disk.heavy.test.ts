import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { request } from "../lib/node.ts";
import { until } from "../lib/until.ts";
import { describeHosts, SMALL } from "./network.ts";

describeHosts("four hosts, of which two are impaired", ({ members, folderOf, urlOf, logs, start, job, amidJobs }) => {
  it("goes on with a clock that is a minute ahead, and a disk that is full", () =>
    amidJobs(async () => {
      await members[2]?.end();
      start(2, "--import", at("test/hosts/wrong-clock.ts"));
      await members[2]?.line();
      const filling = join(folderOf(SMALL), "data", "filling");
      spawnSync("dd", ["if=/dev/zero", `of=${filling}`, "bs=4k"]);
      const noticed = () => members[SMALL]?.log.includes("is started again");
      await Promise.all([job(), until("the full disk is noticed", noticed, { context: logs })]);
      const head = await request(`${urlOf(0)}/rpc`, "eth_getBlockByNumber", ["latest", false]);
      expect(Number((head as { timestamp: string }).timestamp)).to.be.below(Date.now() / 1000 + 8);
      rmSync(filling);
    }));
});
