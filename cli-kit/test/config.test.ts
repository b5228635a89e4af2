import { expect } from "chai";
import { z } from "zod";
import { listOf, overlay, readVariables } from "../src/config.ts";

describe("the configuration of both programs", () => {
  it("has variables over the file and flags over both, and leaves the file's values as they are", () => {
    const file = { network: "file", work: { cores: 1, name: "file" } };
    const keys = [["network"], ["work", "cores"], ["work", "name"], ["log", "level"]];
    const env = { CONUN_NETWORK: "", CONUN_WORK_CORES: "2", CONUN_LOG_LEVEL: "warn" };
    const merged = overlay(file, readVariables(keys, env), { "work.cores": 3, "log.level": undefined });
    expect(merged).to.deep.equal({ network: "file", work: { cores: 3, name: "file" }, log: { level: "warn" } });
    expect(file).to.deep.equal({ network: "file", work: { cores: 1, name: "file" } });
  });

  it("takes a list as it is, or with commas", () => {
    for (const given of [["a", "b"], "a, b", "a,b,"]) expect(listOf(z.string()).parse(given)).to.deep.equal(["a", "b"]);
  });
});
