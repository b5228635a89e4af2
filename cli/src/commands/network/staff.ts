import type { Member } from "@conun/network-node";
import { type Address, createClient, describeError, transfer } from "@conun/sdk";
import { parseEther, Wallet } from "ethers";
import type { Context } from "../../globals.ts";
import { hireCrew } from "../../local/crew.ts";
import { startForgers } from "../../local/forgers.ts";
import type { Workplace } from "../../local/market.ts";
import { type Running, startTogether } from "../../local/together.ts";

/** Coins of a worker's owner, who gives its operator half. */
const OWNERS_COINS = parseEther("20");

/** Starts workers and forgers to try a network with, as `conun dev` has them. A member's CON is their stake. */
export async function startStaff(
  { out, signal }: Context,
  { folder, url }: Member,
  { workers, forgers }: { readonly workers: number; readonly forgers: number },
): Promise<Running> {
  await using stage = new AsyncDisposableStack();
  const { deployment } = folder.genesis;
  const rpc = `${url}/rpc`;
  const member = await createClient({ rpc, deployment, signer: new Wallet(folder.keys.account), signal });
  stage.defer(() => member.close());
  const place: Workplace = {
    deployment,
    chain: { rpc },
    storage: { url: `${url}/storage` },
    give: async (to, amount) => void (await transfer(member, { to: to as Address, amount, signal })),
    giveCoins: async (to, value) =>
      void (await member.tx?.send({ to: to as Address, data: "0x", value, kind: "gas" }, { signal })),
    setUp: (work) => work(),
  };
  const owners = (count: number) => Array.from({ length: count }, () => Wallet.createRandom());
  const applicants = owners(workers).map((owner) => ({ owner }));
  const onError = (error: unknown) =>
    out.note(`a dishonest worker failed during a dispute: ${describeError(error).message}`);
  await startTogether(stage, signal, [
    async (signal) => {
      await Promise.all(applicants.map(({ owner }) => place.giveCoins(owner.address, OWNERS_COINS)));
      return hireCrew(place, applicants, { logLevel: "warn", shares: forgers > 0, signal });
    },
    async (signal) => (forgers === 0 ? undefined : startForgers(place, owners(forgers), { signal, onError })),
  ]);
  const all = stage.move();
  return { stop: () => all.disposeAsync() };
}
