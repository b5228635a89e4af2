import { expect } from "chai";
import { heartbeatTargets, MAX_TARGETS } from "../../src/strategy/heartbeat-targets.ts";

describe("the services that get a worker's heartbeats", () => {
  it("include the network's and each job's, however many one job names", () => {
    const held = (...services) => ({ mine: new Set([0n]), hint: ["cid", ...services].join(" ") });
    const many = Array.from({ length: 2 * MAX_TARGETS }, (_, at) => `https://${at}.example`);
    const jobs = [held(...many), held("https://lab.example")];
    const targets = heartbeatTargets(jobs, { network: ["https://network.example"] });
    expect(targets).to.have.length(MAX_TARGETS).and.include.members(["https://network.example", "https://lab.example"]);
  });
});
