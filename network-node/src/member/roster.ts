import { readFileSync } from "node:fs";
import { writePrivate } from "@conun/sdk/internal/node";
import type { Rpc } from "../consensus/rpc.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { seatSchema } from "../folder/genesis.ts";
import { accountOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { MembersView } from "../votes/contract.ts";

/** Who the members are, as this one saw it last. It is kept on disk: the engines need peers before they can tell. */
export class Roster {
  readonly #folder: MemberFolder;
  readonly #file: string;
  #seats: readonly Seat[];

  constructor(folder: MemberFolder) {
    this.#folder = folder;
    this.#file = dataPath(folder, "members.json");
    try {
      this.#seats = seatSchema.array().parse(JSON.parse(readFileSync(this.#file, "utf8")));
    } catch {
      this.#seats = folder.genesis.founders;
    }
  }

  get seats(): readonly Seat[] {
    return this.#seats;
  }

  /** Reads them from the chain, which has to be founded. */
  async refresh(rpc: Rpc): Promise<void> {
    await this.set(await MembersView.byRpc(rpc, this.#folder.genesis.deployment.members).seats());
  }

  async set(seats: readonly Seat[]): Promise<void> {
    const text = JSON.stringify(seats);
    if (text === JSON.stringify(this.#seats)) return;
    this.#seats = seats;
    await writePrivate(this.#file, text, true);
  }
}

/** Whether no other validator has this one's chain and job data, as far as it knows. */
export const isSoleValidator = (folder: MemberFolder): boolean =>
  new Roster(folder).seats.every(({ account }) => account === accountOf(folder.keys));
