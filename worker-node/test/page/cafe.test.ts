import type { networkInterfaces } from "node:os";
import { expect } from "chai";
import { newFleetKey, writeJoinCode } from "../../src/fleet/join-code.ts";
import { cafeOf } from "../../src/page/run-step.ts";
import { lanAddress, outerAddresses } from "../../src/phones/address.ts";

describe("the address of a café's main machine", () => {
  it("is none outside the private ranges, until the owner chooses it", () => {
    const interfaces = {
      lo: [{ address: "127.0.0.1", family: "IPv4" }],
      eth0: [
        { address: "192.0.2.2", family: "IPv4" },
        { address: "fe80::1", family: "IPv6" },
      ],
    } as unknown as ReturnType<typeof networkInterfaces>;
    expect([lanAddress(interfaces), outerAddresses(interfaces)]).to.deep.equal([undefined, ["192.0.2.2"]]);
  });

  it("is told as the line has it, beside the others and who reaches them", () => {
    const line = writeJoinCode({ host: "127.0.0.1", port: 8557, key: newFleetKey() });
    expect(cafeOf(line, "10.0.0.2", ["192.0.2.2", "10.0.0.2", "127.0.0.1"])).to.deep.equal({
      line,
      address: { host: "127.0.0.1", reach: "own" },
      others: [
        { host: "192.0.2.2", reach: "public" },
        { host: "10.0.0.2", reach: "private" },
      ],
    });
  });
});
