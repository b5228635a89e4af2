import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { con } from "@conun/sdk";
import { expect } from "chai";
import { joinTargetOf } from "../../src/commands/join-target.ts";
import { loadConfig } from "../../src/config/load.ts";
import { joinLine, newFleetKey, writeJoinCode } from "../../src/fleet/join-code.ts";
import { saveNodeRecord } from "../../src/fleet/public/node-record.ts";
import { urlIn } from "../../src/page/pasted.ts";
import { fleetTermsOf, publicNodeOf } from "../../src/page/public-node.ts";
import { NO_EARNINGS, termsAt } from "../lib/public-nodes.ts";

describe("what is pasted into the page", () => {
  const targets = {
    public: "https://fleet.example.org",
    invitation: "https://10.0.0.1:8600/tls-PIN/invite/s3-cr_et",
    fleet: writeJoinCode({ host: "fd00::1", port: 8557, key: newFleetKey() }),
  };

  for (const [target, given] of Object.entries(targets)) {
    it(`is found alone, in a command, in a sentence and pasted twice (${target})`, () => {
      const forms = [
        ` ${given}\r\n`,
        joinLine(given),
        `echo ${given}|conun-worker join`,
        `Anybody can join: conun-worker join ${given} --always`,
        `CONUN_JOIN_CODE="${given}" conun-worker join --containers --service`,
        `Paste this (${given}).`,
        `${given}#/earn`,
        given + given,
      ];
      expect(forms.map(urlIn)).to.deep.equal(forms.map(() => given));
      expect(joinTargetOf(given)).to.equal(target);
    });
  }

  it("is never taken for a coordinator's URL if it is a damaged invitation, or holds no URL", () => {
    for (const pasted of ["https://lab.example/invite/s3cret?x", "conun-worker join --containers --service"]) {
      expect(joinTargetOf(urlIn(pasted)), pasted).to.equal("fleet");
    }
  });
});

describe("a public node on the page", () => {
  it("is told the expected wait, and the pay for all its cores", () => {
    const outlook = { waitSeconds: 12, firstDay: { busyPercent: 40, hourlyPay: `${con("0.25")}` } };
    expect(fleetTermsOf({ ...termsAt("https://a.example"), outlook }, 4)).to.deep.include({
      waitSeconds: 12,
      firstDay: { busyPercent: 40, hourlyCon: 1 },
      later: undefined,
    });
  });

  it("has the figures of its present coordinator, in CON", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "conun-page-"));
    const loaded = loadConfig({ env: { CONUN_CONFIG_DIR: folder.path, CONUN_DATA_DIR: folder.path } });
    const amounts = { pending: 0.5, earned: 7, heldBack: 4, due: 1, paid: 2 };
    const inWei = Object.entries(amounts).map(([name, amount]) => [name, `${con(`${amount}`)}`]);
    const statement = { ...NO_EARNINGS, ...Object.fromEntries(inWei), excluded: "a wrong result" };
    const record = { address: "", wallet: "", at: 5_000, statement, terms: termsAt("https://a.example") };
    saveNodeRecord(loaded.stateDir, record);
    const { account } = await publicNodeOf(loaded, "https://a.example");
    expect(account).to.include({ ...amounts, at: 5, isExcluded: true, isPayoutBlocked: false });
    expect((await publicNodeOf(loaded, "https://b.example")).account).to.equal(undefined);
  });
});
