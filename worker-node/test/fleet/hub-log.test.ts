import { once } from "node:events";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { encodeMessage, PROTOCOL_HEADERS } from "@conun/sdk/internal";
import { expect } from "chai";
import { WebSocket, WebSocketServer } from "ws";
import { Dispatcher } from "../../src/fleet/dispatcher.ts";
import { Hub } from "../../src/fleet/hub.ts";
import { newFleetKey, writeJoinCode } from "../../src/fleet/join-code.ts";
import { hubSecurity, seatSecurity } from "../../src/fleet/secure.ts";
import { TestSeat } from "../lib/seats.ts";
import { until } from "../lib/wait.ts";

describe("what a hub says of its seats", () => {
  const lines: string[] = [];
  const tell = ({ hint }: { hint?: string }, text: string) => void lines.push(`${text}. ${hint}`);
  const key = newFleetKey();
  const hub = new Hub({
    ...{ key, dispatcher: new Dispatcher(), log: { info: tell, warn: tell } as never, maxBytes: 1000 },
    ...{ programs: { bytes: () => undefined }, others: () => [], onChange: () => undefined },
    policyOf: () => ({ rules: {}, memoryMiB: 1 }) as never,
  });
  let port: number;

  before(async () => {
    port = await hub.start("127.0.0.1", 0);
  });
  after(() => hub.stop());

  it("names a machine that has an old code, and what to run there", async () => {
    for (let i = 0; i < 2; i++) {
      const stranger = new WebSocket(`wss://127.0.0.1:${port}/`, seatSecurity(newFleetKey()));
      await once(stranger, "error");
    }
    await until("it is told", () => lines.length > 0 || undefined, 5);
    expect(lines).to.have.length(1);
    expect(lines[0]).to.match(/rejected a machine with a different join code.*conun-worker fleet/);
  });

  it("turns away a node of an earlier release, and tells it to upgrade", async () => {
    const [, reason] = await once(new WebSocket(`wss://127.0.0.1:${port}/`, seatSecurity(key)), "close");
    expect(String(reason)).to.include("Upgrade CONUN on the fleet node: it has protocol 1");
  });

  it("is not joined by a node if it is of an earlier release itself", async () => {
    await using server = createServer(hubSecurity(key));
    const heard = [];
    new WebSocketServer({ server }).on("connection", (socket) => socket.on("message", (said) => heard.push(said)));
    await once(server.listen(0, "127.0.0.1"), "listening");
    const seat = new TestSeat(writeJoinCode({ host: "127.0.0.1", port: server.address().port, key }), "pc", tmpdir());
    await until("it says why", () => seat.state !== "" || undefined, 5).finally(() => seat.leave());
    expect(seat.state).to.include("Upgrade CONUN on the coordinator: it has protocol 1");
    expect(heard).to.deep.equal([]);
  });

  it("tells one that is gone from one that left", async () => {
    for (const [end, said] of [
      ["terminate", /disconnected unexpectedly.*reconnects/],
      ["close", /a fleet node left/],
    ] as const) {
      const seat = new WebSocket(`wss://127.0.0.1:${port}/`, { ...seatSecurity(key), headers: PROTOCOL_HEADERS });
      await once(seat, "open");
      const hello = { type: "hello", seat: "0".repeat(16), name: "pc-1", group: "default", cores: 1 };
      seat.send(encodeMessage(hello as never));
      await once(seat, "message");
      seat[end]();
      await until(`it is told after ${end}`, () => said.test(lines.at(-1) ?? "") || undefined, 5);
    }
  });
});
