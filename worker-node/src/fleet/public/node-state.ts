import { Component } from "../../component.ts";

const STARVED_MS = 60_000;
const STARVED = "It is ready, but the coordinator has had no task for it for over a minute.";

/** Tells a node's owner what it does. A node that is ready but gets no work says so. */
export class NodeState extends Component<{ readonly onState?: ((state: string, code: string) => void) | undefined }> {
  /** The last state of the machine, if it takes tasks. */
  #ready: readonly [state: string, code: string] | undefined;
  #hasTasks = false;
  #isStarved = false;
  #timer: NodeJS.Timeout | undefined;

  tell(state: string, code: string): void {
    this.#ready = code === "computes" ? [state, code] : undefined;
    this.#isStarved = false;
    this.parts.onState?.(state, code);
    this.#watch();
  }

  set hasTasks(hasTasks: boolean) {
    if (hasTasks === this.#hasTasks) return;
    this.#hasTasks = hasTasks;
    if (this.#isStarved && this.#ready !== undefined) this.tell(...this.#ready);
    else this.#watch();
  }

  stop(): void {
    this.#ready = undefined;
    this.#watch();
  }

  #watch(): void {
    clearTimeout(this.#timer);
    if (this.#ready === undefined || this.#hasTasks) return;
    const starve = (): void => {
      this.#isStarved = true;
      this.parts.onState?.(STARVED, "computes");
    };
    this.#timer = setTimeout(starve, STARVED_MS).unref();
  }
}
