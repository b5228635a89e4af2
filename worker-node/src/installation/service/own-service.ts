import type { LoadedConfig } from "../../config/load.ts";
import { configurationOf } from "./control.ts";
import { readNote } from "./note.ts";
import type { Service } from "./service.ts";
import { serviceFor } from "./services.ts";

/** The user's service, if it was installed for this state directory. */
export function ownService({ stateDir }: LoadedConfig): Service | undefined {
  try {
    const service = serviceFor({});
    return readNote(service) !== undefined && configurationOf(service).stateDir === stateDir ? service : undefined;
  } catch {
    return undefined; // A system without services, or one whose configuration is gone.
  }
}
