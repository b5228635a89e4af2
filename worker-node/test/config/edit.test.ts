import { expect } from "chai";
import { parse } from "smol-toml";
import { withSettings } from "../../src/config/edit.ts";

describe("a configuration that a program changes", () => {
  const text = '# Mine.\nnetwork = "local"\n\n[run]\nmode = "auto"  # at night\n\n[work]\n# cores = 4\n';

  it("keeps what people wrote beside the values", () => {
    const settings = { network: 'a"b', "run.mode": "always", "work.cores": 2, "fleet.enabled": true, rpc: undefined };
    expect(withSettings(text, settings)).to.equal(
      '# Mine.\nnetwork = "a\\"b"\n\n[run]\nmode = "always"  # at night\n\n[work]\ncores = 2\n# cores = 4\n\n[fleet]\nenabled = true\n',
    );
  });

  it("says the right values however it was laid out", () => {
    const changed = withSettings('run = { mode = "auto", idle_minutes = 5 }\n', { "run.mode": "never" });
    expect(structuredClone(parse(changed))).to.deep.equal({ run: { mode: "never", idle_minutes: 5 } });
  });

  it("takes no value that the worker would refuse", () => {
    expect(() => withSettings(text, { "cost.per_kwh": "much" })).to.throw("cost.per_kwh");
  });
});
