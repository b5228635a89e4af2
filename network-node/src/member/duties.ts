import { isDeepStrictEqual } from "node:util";
import type { MemberFolder } from "../folder/folder.ts";
import { type Seat, seatOf, toStruct } from "../folder/seat.ts";
import type { Logger } from "../log.ts";
import { type MembersCall, MembersView, sendToMembers } from "../votes/contract.ts";
import type { Chain } from "./chain.ts";
import { authenticate, connectMember, sendersOf } from "./client.ts";
import { isInStep, runningKey } from "./peers.ts";
import type { Roster } from "./roster.ts";

/** What a node does for its seat by itself. */
export class Duties {
  readonly #folder: MemberFolder;
  readonly #roster: Roster;
  readonly #logger: Logger;
  /** As its folder has it. */
  readonly #own: Seat;
  #wasMember: boolean;
  /** Once is enough: two copies of a folder would else correct each other for ever. */
  #hasPublished = false;
  #told = "";

  constructor(folder: MemberFolder, roster: Roster, logger: Logger) {
    this.#folder = folder;
    this.#roster = roster;
    this.#logger = logger;
    this.#own = seatOf(folder.settings, folder.keys);
    this.#wasMember = this.#seat() !== undefined;
  }

  /** Reads who the members are, and does what is due. @returns False if that has to wait for the node itself. */
  async fulfil(chain: Chain | undefined, signal: AbortSignal): Promise<boolean> {
    // Old blocks tell of members that are long gone.
    if (chain === undefined || !(await chain.isCaughtUp())) return false;
    await this.#roster.refresh(chain.rpc);
    authenticate(this.#folder, this.#roster.seats);
    // They dial this one too, so its seat need not wait for that.
    await chain.connect(this.#others()).catch((error) => this.#tell(`geth takes no new peers: ${error}`));
    const view = MembersView.byRpc(chain.rpc, this.#folder.genesis.deployment.members);
    const seat = this.#seat();
    return seat === undefined ? this.#asGuest(chain, view, signal) : this.#asMember(seat, chain, view, signal);
  }

  async #asGuest(chain: Chain, view: MembersView, signal: AbortSignal): Promise<boolean> {
    const { account } = this.#own;
    if (this.#wasMember) this.#logger.warn("it is no longer a validator: it was voted out or replaced, or has left");
    this.#wasMember = false;
    if ((await view.invitationOf(account)) === undefined) {
      this.#tell(
        `it follows the chain but is not a validator yet; validators admit it with: conun network add ${account}`,
      );
      return true;
    }
    if (BigInt(await chain.rpc.ask<string>("eth_getBalance", account, "latest")) === 0n) {
      this.#tell("it is invited, and waits for gas; if none arrives in a minute, a validator should repeat its vote");
      return true;
    }
    this.#tell("it is invited, and joins the validator set as soon as it has caught up");
    // Its geth gets peers only once it has joined.
    if (!(await isInStep(this.#folder.settings, this.#others()))) return false;
    await this.#send(["takeSeat", await runningKey(this.#folder.settings), toStruct(this.#own).profile], signal);
    this.#tell("it has joined the validator set, and produces blocks");
    return true;
  }

  async #asMember(seat: Seat, chain: Chain, view: MembersView, signal: AbortSignal): Promise<boolean> {
    this.#wasMember = true;
    if (await view.isCalled(seat.account)) {
      if (await view.isLeaving(seat.account))
        this.#tell("it is leaving, and must keep running until it is removed from the validator set");
      if (!(await this.#isReady(chain))) return false;
      if ((await runningKey(this.#folder.settings)) === seat.key) await this.#send(["attend"], signal);
      else this.#tell("its signing key is not the registered one: restore keys.json, or have the validator replaced");
      return true;
    }
    const { profile } = toStruct(this.#own);
    if (this.#hasPublished || isDeepStrictEqual(toStruct(seat).profile, profile)) return true;
    await this.#send(["publish", profile], signal);
    this.#hasPublished = true;
    this.#logger.info("it has published its name and addresses, as member.toml has them");
    return true;
  }

  /** Whether the chain could count on it from now on. */
  async #isReady({ rpc }: Chain): Promise<boolean> {
    return Number(await rpc.ask<string>("net_peerCount")) > 0 && isInStep(this.#folder.settings, this.#others());
  }

  async #send(call: MembersCall, signal: AbortSignal): Promise<void> {
    const client = await connectMember(this.#folder, signal, sendersOf(this.#folder));
    await sendToMembers(client, this.#folder.genesis.deployment.members, call, signal).finally(() => client.close());
  }

  #seat(): Seat | undefined {
    return this.#roster.seats.find(({ account }) => account === this.#own.account);
  }

  #others(): Seat[] {
    return this.#roster.seats.filter(({ account }) => account !== this.#own.account);
  }

  #tell(message: string): void {
    if (message !== this.#told) this.#logger.info(message);
    this.#told = message;
  }
}
