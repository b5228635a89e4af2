import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { isHttpAddress, UPGRADE_HINT } from "@conun/sdk/internal/storage";
import { Component } from "../../component.ts";
import { type Refusal, refuse } from "../../strategy/refusal.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

/** Milliseconds after which a service is asked again, if a job still names it. */
const ANSWER_LIVES_MS = 60_000;
/** Jobs can name any number of services. */
const MAX_SERVICES = 1_000;

interface Answer {
  askedAt: number;
  mismatch?: string | undefined;
}

/** Knows which storage services have another protocol. Only new work depends on that, never a claimed batch or a dispute. */
export class ProtocolWatch extends Component<Pick<Shared, "log" | "signal" | "storages">> implements Service {
  readonly #answers = new Map<string, Answer>();

  /** Asks each of the network's services once, so that an idle worker logs a mismatch too. */
  round(): void {
    for (const url of this.parts.storages.spares.filter(isHttpAddress)) {
      if (!this.#answers.has(url)) this.#mismatchAt(url);
    }
  }

  /** The answer for a new service arrives while the job is prepared, which takes several requests to that service. */
  refusalOf(job: JobView): Refusal | undefined {
    const url = this.parts.storages.placesOf(job).find(isHttpAddress);
    const mismatch = url === undefined ? undefined : this.#mismatchAt(url);
    return mismatch === undefined ? undefined : refuse("protocol-mismatch", mismatch);
  }

  /** The last answer of a service. One that is missing or old is asked for in the background. */
  #mismatchAt(url: string): string | undefined {
    if (this.#answers.size >= MAX_SERVICES) this.#answers.clear();
    const answer = this.#answers.get(url) ?? { askedAt: Number.NEGATIVE_INFINITY };
    this.#answers.set(url, answer);
    if (steadyNow() >= answer.askedAt + ANSWER_LIVES_MS) void this.#ask(url, answer);
    return answer.mismatch;
  }

  async #ask(url: string, answer: Answer): Promise<void> {
    const { log, signal, storages } = this.parts;
    answer.askedAt = steadyNow();
    try {
      const mismatch = await storages.mismatchAt(url, signal);
      if (mismatch !== undefined && mismatch !== answer.mismatch) {
        log.warn({ mismatch, hint: UPGRADE_HINT }, "no new work is taken from a storage service of another release");
      }
      answer.mismatch = mismatch;
    } catch (error) {
      if (!signal.aborted)
        log.debug({ url, error: describeError(error) }, "a storage service did not tell its protocol");
    }
  }
}
