import { join } from "node:path";
import { roughCon } from "@conun/cli-kit/internal";
import type { Member } from "@conun/network-node/internal";
import { type Address, createClient, describeError, transfer } from "@conun/sdk";
import { computeHmac, HDNodeWallet, parseEther, toUtf8Bytes, Wallet } from "ethers";
import type { Context } from "../../globals.ts";
import { hireCrew } from "../../local/crew.ts";
import { startForgers } from "../../local/forgers.ts";
import type { Workplace } from "../../local/market.ts";
import { type Running, startTogether } from "../../local/together.ts";

/** Coins of a worker's owner, who gives its operator half. */
const OWNERS_COINS = parseEther("20");

/** Keys of demo workers follow from the validator's, so that every start, also from a backup, has the same workers. */
function keysOf(secret: string, role: "worker" | "forger", count: number): { owner: HDNodeWallet; operator: Wallet }[] {
  const root = HDNodeWallet.fromSeed(computeHmac("sha256", secret, toUtf8Bytes(`conun/v1/demo-${role}`)));
  return Array.from({ length: count }, (_, at) => ({
    owner: root.derivePath(`${at}'/0'`),
    operator: new Wallet(root.derivePath(`${at}'/1'`).privateKey),
  }));
}

/** Starts workers and forgers to try a network with, as `conun dev` has them. The validator funds them once. */
export async function startStaff(
  { out, signal }: Context,
  { folder, upgrades, url }: Pick<Member, "folder" | "upgrades" | "url">,
  { workers, forgers }: { readonly workers: number; readonly forgers: number },
): Promise<Running> {
  await using stage = new AsyncDisposableStack();
  const { deployment } = upgrades;
  const rpc = `${url}/rpc`;
  const member = await createClient({ rpc, deployment, signer: new Wallet(folder.keys.account), signal });
  stage.defer(() => member.close());
  let given = 0n;
  const place: Workplace = {
    deployment,
    latest: () => upgrades.deployment,
    chain: { rpc },
    storage: { url: `${url}/storage` },
    give: async (to, amount) => {
      await transfer(member, { to: to as Address, amount, signal });
      given += amount;
    },
    giveCoins: async (to, value) => {
      if ((await member.provider.getBalance(to)) > value / 4n) return;
      await member.tx?.send({ to: to as Address, data: "0x", value, kind: "gas" }, { signal });
      given += value;
    },
    setUp: (work) => work(),
  };
  const applicants = keysOf(folder.keys.account, "worker", workers);
  const dishonest = keysOf(folder.keys.account, "forger", forgers);
  const pathOf = (name: string): string => join(folder.path, "data", "demo", name);
  const onError = (error: unknown) =>
    out.note(`a dishonest worker failed during a dispute: ${describeError(error).message}`);
  await startTogether(stage, signal, [
    async (signal) => {
      await Promise.all(applicants.map(({ owner }) => place.giveCoins(owner.address, OWNERS_COINS)));
      return hireCrew(place, applicants, { logLevel: "warn", shares: forgers > 0, path: pathOf("workers"), signal });
    },
    async (signal) =>
      forgers === 0
        ? undefined
        : startForgers(
            place,
            dishonest.map(({ owner }) => owner),
            { operators: dishonest.map(({ operator }) => operator), path: pathOf("forgers"), signal, onError },
          ),
  ]);
  if (given > 0n) out.note(`${folder.settings.name} gave the workers ${roughCon(given)} for stake and gas`);
  for (const { owner } of applicants) out.note(`worker owner ${owner.address}`);
  const all = stage.move();
  return { stop: () => all.disposeAsync() };
}
