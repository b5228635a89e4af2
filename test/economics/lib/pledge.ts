import { assignmentId } from "@conun/vm";
import { AbiCoder, id, keccak256, toBeHex } from "ethers";
import type { Reference } from "./batch.ts";
import type { Role } from "./stage.ts";

/** Somebody's word, against the first result of a slot, that it knows the right root of the first batch. */
export class Pledge {
  readonly #job: Reference;
  readonly #role: Role;
  readonly #slot: number;
  readonly #salt: string;

  /** @param name Whoever knows can pledge any number of times. */
  constructor(job: Reference, role: Role, { slot = 0, name = 0 } = {}) {
    this.#job = job;
    this.#role = role;
    this.#slot = slot;
    this.#salt = keccak256(toBeHex(name, 32));
  }

  async make(): Promise<this> {
    const { stage, work, id: jobId } = this.#job;
    const { chainId, market } = stage.deployment;
    const against = assignmentId({ chainId, market, jobId, batch: 0, slot: this.#slot, turn: 0 });
    const values = [id("conun/v1/pledge"), against, stage.address(this.#role), work.honest.root, this.#salt];
    const words = AbiCoder.defaultAbiCoder().encode(["bytes32", "bytes32", "address", "bytes32", "bytes32"], values);
    await stage.send(this.#role, stage.market, "pledge", [keccak256(words)]);
    return this;
  }

  /** Once the batch is settled on the right root. */
  async open(): Promise<void> {
    const { stage, id: jobId } = this.#job;
    const pledged = [jobId, 0, this.#slot, 0, stage.address(this.#role), this.#salt];
    await stage.send(this.#role, stage.market, "openPledge", pledged);
  }
}
