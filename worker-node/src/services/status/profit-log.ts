import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import type { Service, Shared } from "../service.ts";
import { cannotTell, type ProfitStatus, putOffText, waitsText } from "./profit.ts";

/** Milliseconds before the same kind of thing is said again. */
const AGAIN_MS = 600_000;

/** Says in the log what does not pay, now and then. */
export class ProfitLog
  extends Component<Pick<Shared, "log" | "works"> & { readonly status: () => ProfitStatus }>
  implements Service
{
  readonly #saidAt = new Map<"blind" | "waits" | "put-off", number>();

  round(): void {
    const { log, status, works } = this.parts;
    if (!works) return;
    const profit = status();
    const { putOff, waits } = profit;
    const blind = cannotTell(profit);
    if (blind !== undefined && this.#isDue("blind", Number.POSITIVE_INFINITY))
      log.warn({ hint: blind.todo }, blind.what);
    if (waits !== undefined && this.#isDue("waits")) log.info(waits, waitsText(waits));
    if (putOff > 0 && this.#isDue("put-off")) log.info({ batches: putOff }, putOffText(putOff));
  }

  #isDue(kind: "blind" | "waits" | "put-off", ms = AGAIN_MS): boolean {
    const said = this.#saidAt.get(kind);
    if (said !== undefined && steadyNow() < said + ms) return false;
    this.#saidAt.set(kind, steadyNow());
    return true;
  }
}
