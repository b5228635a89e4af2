import type { Estimate, PreparedRepost } from "@conun/sdk";
import { withInvitation } from "@conun/sdk/members";
import type { News, OfferedJob, PostedBefore, Problem, RepostWish, Wish } from "./messages.ts";

/** Why a wish was not fulfilled. */
export class WishFailed extends Error {
  override readonly name = "WishFailed";
  readonly problem: Problem;

  constructor(problem: Problem) {
    super(problem.problem);
    this.problem = problem;
  }
}

/** Where programs are made, tried and stored, beside the page. A wish that is given up ends at once, whatever it was doing. */
export class Workshop {
  #worker: Worker | undefined;

  /** @throws WishFailed, and the signal's reason. */
  async fulfil(
    wish: Extract<Wish, { wish: "try" }>,
    hear: (news: News) => void,
    signal: AbortSignal,
  ): Promise<Estimate>;
  async fulfil(
    wish: Extract<Wish, { wish: "store" }>,
    hear: (news: News) => void,
    signal: AbortSignal,
  ): Promise<OfferedJob | PostedBefore>;
  async fulfil(wish: RepostWish, hear: (news: News) => void, signal: AbortSignal): Promise<PreparedRepost>;
  async fulfil(wish: Wish, hear: (news: News) => void, signal: AbortSignal): Promise<unknown> {
    signal.throwIfAborted();
    this.#worker ??= new Worker(new URL("./worker.ts", import.meta.url), { type: "module", name: "CONUN" });
    const worker = this.#worker;
    const over = new AbortController();
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    const listen = { signal: over.signal };
    worker.addEventListener(
      "message",
      ({ data: news }: MessageEvent<News>) => {
        if (news.news === "done") resolve(news.done);
        else if (news.news === "failed") reject(new WishFailed(news));
        else hear(news);
      },
      listen,
    );
    worker.addEventListener("error", () => reject(new WishFailed({ problem: "noRoom" })), listen);
    signal.addEventListener("abort", () => reject(signal.reason), listen);
    try {
      // The worker has its own copy of the SDK, which takes the invitation from these URLs.
      const network = { ...wish.network, rpc: wish.network.rpc.map(withInvitation) };
      worker.postMessage({ wish: { ...wish, network }, base: document.baseURI });
      return await promise;
    } catch (error) {
      // One that said itself what is wrong can go on.
      if (!(error instanceof WishFailed) || error.problem.problem === "noRoom") this.close();
      throw error;
    } finally {
      over.abort();
    }
  }

  close(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}
