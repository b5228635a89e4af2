import { type Postgres, startPostgres } from "../../../subgraph/node/postgres.ts";
import { whyNoPostgres } from "../../../subgraph/node/programs.ts";
import { openWire, type Wire } from "../../../test/lib/proxy.ts";

let running: Promise<Postgres> | undefined;

/** Stops the database after the enclosing suite. A hook at the top of this module would serve only the first file. */
export function stopPostgresAfter(): void {
  after(async () => {
    const database = running;
    running = undefined;
    await (await database)?.stop();
  });
}

/** The database of a suite; started when it is asked for first. */
export async function testPostgres(): Promise<string> {
  running ??= startPostgres({ signal: AbortSignal.timeout(60_000) });
  return (await running).url;
}

/** A wire to it that can be cut; its address is the database's. */
export async function wireToPostgres(): Promise<Wire> {
  const url = new URL(await testPostgres());
  const wire = await openWire(url.href);
  url.port = new URL(wire.url).port;
  return { ...wire, url: url.href };
}

/** Defines tests that need PostgreSQL; where there is none, one that is skipped and says why. */
export function withPostgres(title: string, define: () => void): void {
  const missing = whyNoPostgres();
  if (missing !== undefined) it.skip(`${title}: ${missing}`);
  else {
    describe(title, () => {
      before(async function () {
        this.timeout(60_000);
        await testPostgres();
      });
      define();
      stopPostgresAfter();
    });
  }
}
