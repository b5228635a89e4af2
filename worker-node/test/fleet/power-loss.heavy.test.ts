import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Transform } from "node:stream";
import { inputRegion, pin } from "@conun/vm";
import { expect } from "chai";
import { until } from "../../../test/lib/until.ts";
import { echo } from "../../../vm/test/lib/programs.ts";
import { Dispatcher } from "../../src/fleet/dispatcher.ts";
import { Groups } from "../../src/fleet/groups.ts";
import { Hub } from "../../src/fleet/hub.ts";
import { newFleetKey, writeJoinCode } from "../../src/fleet/join-code.ts";
import { createLog } from "../../src/log.ts";
import { loseAllNodes, startNode } from "../lib/power.ts";
import { SEED, seeded } from "../lib/seeded.ts";
import { Stage } from "../lib/stage.ts";

const MIB = 2 ** 20;

/** A link on which 255 MiB take longer than a node may be silent. */
function slowLink(port: number) {
  const link = { bytes: 0 };
  const slow = () => {
    let owedMs = 0;
    return new Transform({
      transform(chunk: Buffer, _, done) {
        link.bytes += chunk.length;
        owedMs += chunk.length / 15_000;
        if (owedMs < 20) return done(null, chunk);
        setTimeout(done, owedMs, null, chunk);
        owedMs = 0;
      },
    });
  };
  const server = createServer((node) => {
    const hub = connect(port, "127.0.0.1");
    node.pipe(slow()).pipe(hub).pipe(slow()).pipe(node);
    for (const socket of [node, hub])
      socket.on("error", () => undefined).on("close", () => [node.destroy(), hub.destroy()]);
  });
  return Object.assign(link, { server: server.listen(0, "127.0.0.1") });
}

describe(`fleet: nodes that lose power (seed ${SEED})`, function () {
  this.timeout(300_000);
  const draw = seeded(SEED);

  it("cost no stake when they fall silent one by one, the last one too", async () => {
    const stage = await Stage.open();
    await loseAllNodes(stage, 1, draw, "SIGSTOP").finally(() => stage.close());
  });

  it("leave a task with a checkpoint of 255 MiB to another node, whose slow link is not taken for dead", async () => {
    await using stack = new AsyncDisposableStack();
    const folder = mkdtempSync(join(tmpdir(), "conun-power-"));
    stack.defer(() => rmSync(folder, { recursive: true, force: true }));
    writeFileSync(join(folder, "fleet.toml"), '[groups.default]\nmode = "always"\ncores = 1\n');
    const groups = new Groups(join(folder, "fleet.toml"));
    groups.read();
    const [key, dispatcher] = [newFleetKey(), new Dispatcher()];
    const joined: string[] = [];
    const hub = new Hub({
      ...{ key, dispatcher, log: createLog("silent"), maxBytes: 257 * MIB, programs: { bytes: () => echo } },
      ...{ others: () => [], onChange: () => undefined, policyOf: (group) => groups.policyOf(group) },
      roster: { isOut: () => false, seen: ({ name }) => void joined.push(name) },
    });
    const link = slowLink(await hub.start("127.0.0.1", 0));
    stack.defer(() => void link.server.close());
    stack.defer(() => hub.stop());
    await once(link.server, "listening");
    const code = writeJoinCode({ host: "127.0.0.1", port: (link.server.address() as AddressInfo).port, key });
    const nodes = ["pc-1", "pc-2"].map((name) => startNode(mkdtempSync(join(folder, name)), name, code));
    for (const node of nodes) stack.defer(async () => void (await node.end("SIGKILL")));
    await until("both are free", () => dispatcher.cores === 2);

    const stdin = Buffer.alloc(255 * MIB, randomBytes(4099));
    const limits = { steps: 10n ** 11n, pages: 2n, outputBytes: BigInt(256 * MIB) };
    const task = {
      jobId: "",
      programId: pin(echo).id,
      index: 0n,
      input: inputRegion({ stdin }),
      limits,
      timeoutSeconds: 120,
    };
    const running = dispatcher.run({ tasks: [task], signal: new AbortController().signal });
    const first = [...hub.seats].find((seat) => seat.running > 0)?.hello.name;
    const cutAt = draw() * 60 * MIB;
    await until("its input is on its way", () => link.bytes > cutAt);
    nodes[first === "pc-1" ? 0 : 1]?.signal("SIGSTOP");
    await until("the other node has answered", () => dispatcher.running === 0 || joined.length > 3);
    expect(joined.slice(2), "only the first node left, and none came again").to.deep.equal([first]);
    const [outcome] = await running;
    expect(stdin.equals(outcome?.output as Uint8Array)).to.equal(true);
  });
});
