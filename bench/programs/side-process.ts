import { type ChildProcess, fork } from "node:child_process";
import { ENGINE_FLAGS } from "../../vm/src/pool/isolation.ts";
import type { Form, Sample } from "./side.ts";

/** A process that runs a program, once at a time. */
export class Side {
  readonly ready: Promise<unknown>;
  readonly #child: ChildProcess;
  #waiter: PromiseWithResolvers<unknown>;

  constructor(path: string) {
    this.#waiter = Promise.withResolvers();
    this.ready = this.#waiter.promise;
    this.#child = fork(new URL("side.ts", import.meta.url), [path], {
      execArgv: ["--conditions=conun-source", "--expose-gc", ...ENGINE_FLAGS],
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    this.#child.on("message", (message: Sample | "ready" | { error: string }) => {
      if (typeof message === "object" && "error" in message) this.#waiter.reject(new Error(message.error));
      else this.#waiter.resolve(message);
    });
    this.#child.on("exit", (code) => this.#waiter.reject(new Error(`The process of ${path} ended with ${code}.`)));
  }

  async sample(form: Form): Promise<Sample> {
    this.#waiter = Promise.withResolvers();
    this.#child.send(form);
    return (await this.#waiter.promise) as Sample;
  }

  stop(): void {
    this.#child.kill();
  }
}
