import { con, type EstimateOptions, type Hex } from "@conun/sdk";
import type { Draft, Setting } from "./new-draft.ts";

/** A setting that is nothing that it could be. */
export class SettingWrong extends Error {
  override readonly name = "SettingWrong";
  readonly setting: Setting;

  constructor(setting: Setting) {
    super(setting);
    this.setting = setting;
  }
}

const MIB = 2 ** 20;

/**
 * A draft's settings as the SDK takes them; what was left empty is left to it.
 *
 * @throws SettingWrong
 */
export function optionsOf({ settings, project }: Pick<Draft, "settings" | "project">): EstimateOptions {
  const read = <T>(setting: Setting, parse: (text: string) => T): T | undefined => {
    const text = settings[setting]?.trim() ?? "";
    if (text === "") return undefined;
    try {
      return parse(text);
    } catch {
      throw new SettingWrong(setting);
    }
  };
  const whole = (setting: Setting, most: number, unit = 1): number | undefined =>
    read(setting, (text) => {
      const number = Number(text);
      if (!/^\d+$/.test(text) || number < 1 || number > most) throw new RangeError(text);
      return number * unit;
    });
  return {
    budget: read("budget", con),
    // Projects pay for nothing else.
    resolver: project === undefined ? read("resolver", (text) => (text === "votes" ? "votes" : "proofs")) : "proofs",
    project: project as Hex | undefined,
    replicas: whole("replicas", 15),
    batchSize: whole("batch-size", 2 ** 32 - 1),
    limits: {
      steps: read("steps", (text) => {
        if (!/^\d+$/.test(text)) throw new RangeError(text);
        return BigInt(text);
      }),
      seconds: whole("seconds", 86_400),
      memoryBytes: whole("memory", 4096, MIB),
    },
    seed: read("seed", (text) => {
      if (!/^\d+$/.test(text) || BigInt(text) >= 2n ** 256n) throw new RangeError(text);
      return BigInt(text);
    }),
    timeouts: { match: whole("match-timeout", 30 * 86_400), verify: whole("window", 30 * 86_400) },
  };
}
