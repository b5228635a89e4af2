import { once } from "node:events";
import { connect, createServer } from "node:net";

/** A TCP relay to a port on this machine, which records both directions. Its target takes it for another machine. */
export async function startRelay(target: number) {
  const streams = new Map();
  const server = createServer((client) => {
    relay.connections++;
    const onward = connect({ host: "127.0.0.1", port: relay.target, localAddress: "127.0.0.2" });
    const pass = (from, to) => {
      streams.set(from, []);
      from.on("data", (part) => streams.get(from).push(part)).on("error", () => to.destroy());
      from.pipe(to);
    };
    pass(client, onward);
    pass(onward, client);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const relay = {
    target,
    port: server.address().port,
    connections: 0,
    recorded: () => Buffer.concat([...streams.values()].flat()).toString("latin1"),
    [Symbol.dispose]() {
      server.close();
      for (const socket of streams.keys()) socket.destroy();
    },
  };
  return relay;
}
