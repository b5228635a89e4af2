import { readFileSync } from "node:fs";
import { membersAbi } from "@conun/contracts";
import { writePrivate } from "@conun/sdk/node";
import { Interface } from "ethers";
import type { Rpc } from "../consensus/rpc.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { seatSchema } from "../folder/genesis.ts";
import { fromStruct, type MemberStruct, type Seat } from "../folder/seat.ts";

const MEMBERS = new Interface(membersAbi);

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
    const call = { to: this.#folder.genesis.deployment.members, data: MEMBERS.encodeFunctionData("members") };
    const [members] = MEMBERS.decodeFunctionResult("members", await rpc.ask<string>("eth_call", call, "latest"));
    await this.set(Array.from(members as MemberStruct[], fromStruct));
  }

  async set(seats: readonly Seat[]): Promise<void> {
    const text = JSON.stringify(seats);
    if (text === JSON.stringify(this.#seats)) return;
    this.#seats = seats;
    await writePrivate(this.#file, text, true);
  }
}
