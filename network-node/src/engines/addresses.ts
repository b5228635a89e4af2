// Members write their addresses themselves, and neither engine starts with one that it cannot read. A name that does not
// resolve is no harm to either.
import { SigningKey } from "ethers";
import type { Seat } from "../folder/seat.ts";

const CONSENSUS = /^[0-9a-f]{40}@[\w.-]+:(?<port>\d{1,5})$/;
const EXECUTION = /^enode:\/\/(?<key>[0-9a-f]{128})@[\w.-]+:(?<port>\d{1,5})$/;

function fits(form: RegExp, address: string): boolean {
  const { key, port } = form.exec(address)?.groups ?? {};
  try {
    // Throws for what is no point of the curve.
    if (key !== undefined) SigningKey.computePublicKey(`0x04${key}`);
    return Number(port) < 2 ** 16;
  } catch {
    return false;
  }
}

/** Where CometBFT finds these members. */
export const consensusPeers = (seats: readonly Seat[]): string[] =>
  seats.map(({ consensusPeer }) => consensusPeer).filter((address) => fits(CONSENSUS, address));

/** Where geth does. */
export const executionPeers = (seats: readonly Seat[]): string[] =>
  seats.map(({ executionPeer }) => executionPeer).filter((address) => fits(EXECUTION, address));
