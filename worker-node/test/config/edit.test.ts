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

  it("keeps them beside a header, in a list over several lines, after dotted keys, and with Windows line ends", () => {
    const night = { "run.hours": ["22:00-07:00"] };
    const cases = [
      ["[run]  # mine\n# end\n", '[run]  # mine\nhours = [ "22:00-07:00" ]\n# end\n'],
      [
        '[run]\nhours = [\n "sat 00:00-24:00", # it\'s [mine]\n] # end\n',
        '[run]\nhours = [ # it\'s [mine]\n "22:00-07:00" ] # end\n',
      ],
      ["# hours = []\nrun.hours = [] # 'mine'\n", "# hours = []\nrun.hours = [ \"22:00-07:00\" ] # 'mine'\n"],
      ["[run]\r\n# mine\r\n", '[run]\r\nhours = [ "22:00-07:00" ]\r\n# mine\r\n'],
      ['run = { mode = "auto" } # mine\n', '# mine\n[run]\nmode = "auto"\nhours = [ "22:00-07:00" ]\n'],
    ];
    for (const [before, after] of cases) expect(withSettings(before, night)).to.equal(after);
  });

  it("changes a file that has a removed key", () => {
    const before = "[work]\nreplay_share = 0.1\ncores = 1\n";
    expect(withSettings(before, { "work.cores": 2 })).to.equal("[work]\nreplay_share = 0.1\ncores = 2\n");
  });

  it("changes the key of the right section, and corrects a value that is invalid", () => {
    const before = '[fleet]\nport = 1 # a\n[monitor]\nport = "many" # b\n';
    expect(withSettings(before, { "monitor.port": 2 })).to.equal("[fleet]\nport = 1 # a\n[monitor]\nport = 2 # b\n");
  });

  it("says the right values however it was laid out", () => {
    const changed = withSettings('run = { mode = "auto", idle_minutes = 5 }\n', { "run.mode": "never" });
    expect(structuredClone(parse(changed))).to.deep.equal({ run: { mode: "never", idle_minutes: 5 } });
  });

  it("takes no value that the worker would refuse", () => {
    expect(() => withSettings(text, { "cost.per_kwh": "much" })).to.throw("cost.per_kwh");
  });
});
