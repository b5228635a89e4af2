import { expect } from "chai";
import { parseConfig } from "../../src/config/load.ts";
import { idleCheck } from "../../src/doctor/idle.ts";

describe("doctor: a machine that is used by others", () => {
  const look = async (mode: "auto" | "always", inputIdle: number | undefined) => {
    const reading = { inputIdle, fullScreen: false, onBattery: false, otherLoad: 0, temperature: undefined };
    const machine = { read: async () => reading, close: () => {} };
    return idleCheck(parseConfig({ run: { mode } }), () => machine).run();
  };

  it("is told where a display does not answer: the worker would never compute", async () => {
    const [result] = await look("auto", undefined);
    expect(result).to.include({ level: "warn" });
    expect(result?.detail).to.equal("no task ever runs: the worker cannot detect whether somebody uses this machine");
    expect(result?.todo).to.match(/run\.mode/);
  });

  it("is well where it is seen, and does not matter where the worker always computes", async () => {
    expect((await look("auto", 0))[0]).to.include({ level: "ok" });
    expect(await look("always", undefined)).to.deep.equal([]);
  });
});
