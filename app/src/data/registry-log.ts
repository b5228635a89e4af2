import type { Client, EventReader } from "@conun/sdk";
import type { RegistryEvent, RegistryEventFilter } from "@conun/sdk/internal";

/** What the registry said, and where reading stands. */
interface Told {
  readonly client: Client;
  readonly reader: EventReader<RegistryEvent>;
  readonly events: readonly RegistryEvent[];
}

const told = new Map<string, Told>();

/** All events of the registry that a filter lets through, in order. Asked again, it reads new blocks only. */
export async function registryLog(
  client: Client,
  filter: RegistryEventFilter,
  signal: AbortSignal,
): Promise<readonly RegistryEvent[]> {
  const { EventReader, registryEvents } = await import("@conun/sdk");
  const key = JSON.stringify(filter);
  const kept = told.get(key);
  const known = kept?.client === client ? kept : undefined;
  const reader = known?.reader.fork() ?? new EventReader(client, registryEvents(client, filter));
  let events = known?.events ?? [];
  for await (const { events: more, rewoundTo = Infinity } of reader.read(signal)) {
    events = [...events.filter(({ log }) => log.blockNumber <= rewoundTo), ...more];
  }
  told.set(key, { client, reader, events });
  return events;
}
