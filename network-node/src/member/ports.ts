import { once } from "node:events";
import { createServer } from "node:net";
import { networkError } from "../errors.ts";
import { portsOf, type Settings } from "../folder/settings.ts";

/** Throws NetworkError `MEMBER_PORT_TAKEN` unless all of a member's ports are free. */
export async function requirePorts(settings: Settings): Promise<void> {
  for (const port of Object.values(portsOf(settings))) {
    const server = createServer().listen(port, "127.0.0.1");
    try {
      await once(server, "listening");
    } catch (cause) {
      throw networkError("MEMBER_PORT_TAKEN", `"${settings.name}" needs port ${port}, which is taken.`, { cause });
    } finally {
      await new Promise((resolve) => server.close(resolve));
    }
  }
}
