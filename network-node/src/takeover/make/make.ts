import type { Deployment } from "@conun/contracts";
import { type Address, type Client, ConunError, failure, type Hex } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { networkError } from "../../errors.ts";
import { allot, isContractCode, type Takeover } from "../allot.ts";
import { claimsOf, requireFit, type Stated } from "../claims.ts";
import type { TakeoverFile } from "../file.ts";
import { balanceSlot } from "../layout.ts";
import { decodeHeader } from "../proof/header.ts";
import { ProvenState, unproved } from "../proof/state.ts";
import { Preimages } from "../proof/trie.ts";
import { ChainAt, headerOf } from "./chain.ts";
import { type OldChain, withChain } from "./connect.ts";
import { insidesOf, namesOf } from "./deployment.ts";
import { Sightings, small } from "./sightings.ts";
import { askToken, findLayout } from "./token.ts";

export interface MakeOptions extends OldChain {
  readonly token: Address;
  /** CONUN's contracts, if the token is their CON. */
  readonly deployment?: Deployment | undefined;
  /** The newest final one if left out. */
  readonly block?: number | undefined;
  /** Where events are read from; the deployment's first block, or else block 0. */
  readonly fromBlock?: number | undefined;
  /** Accounts that may hold tokens though no event names them. */
  readonly holders?: readonly Address[] | undefined;
  readonly onProgress?: (what: "blocks" | "proofs", done: number, of: number) => void;
}

/** A file, and what it proves. */
export interface Made {
  readonly file: TakeoverFile;
  readonly takeover: Takeover;
}

/** Proves who holds a token. The same block gives the same file. Throws `TOKEN_UNFIT`, `CHAIN_*`, `DEPLOYMENT_MISMATCH`. */
export function makeTakeover(options: MakeOptions): Promise<Made> {
  return withChain(options, options.token, (client) => make(client, options)).catch((cause: unknown) => {
    if (!(cause instanceof ConunError && cause.code === "TAKEOVER_INVALID")) throw cause;
    const hint = "Try an earlier --from-block, or another node. Name with --holder who got tokens without an event.";
    throw networkError("TOKEN_UNFIT", cause.message, { cause, hint });
  });
}

async function make(client: Client, options: MakeOptions): Promise<Made> {
  const { deployment, onProgress } = options;
  const { chainId } = client;
  if (deployment !== undefined && deployment.chainId !== chainId) {
    throw failure(
      "DEPLOYMENT_MISMATCH",
      `The deployment is for chain ${deployment.chainId}, chain ${chainId} answered.`,
    );
  }
  const { header, seen } = await readEvents(client, options);
  const block = decodeHeader(header);
  const chain = new ChainAt(client, block.number, (done, of) => onProgress?.("proofs", done, of));
  const preimages = new Preimages();
  const state = new ProvenState(block.stateRoot, preimages, chain);

  const token = await readToken(chain, state, seen, options);
  const insides = deployment === undefined ? [] : await insidesOf(deployment, seen, state);
  const stated = { chainId, ...token, inside: insides.filter(({ contract }) => contract in token.balances) };
  const owners = new Set((await claimsOf(stated, state, block.time)).flatMap(({ owner }) => owner ?? []));
  const coded = await chain.withCode([...owners].sort());
  const codes = await Promise.all(coded.map((account) => chain.code(account)));
  preimages.add(codes);
  const contracts = coded.filter((_, index) => isContractCode(codes[index] as string));

  const names = deployment === undefined ? {} : namesOf(deployment, seen);
  const said = { kind: "conun/takeover", version: 1, header, ...stated, contracts, names } as const;
  // The file keeps what checking reads, and nothing of the search.
  preimages.takeUsed();
  const takeover = await allot(said, state);
  return { file: { ...said, proof: preimages.takeUsed() as Hex[] }, takeover };
}

/** Reading the past may take an hour, and most nodes forget a block's state in minutes: so the block is chosen afterwards. */
async function readEvents(client: Client, { token, deployment, block, onProgress, signal, ...options }: MakeOptions) {
  const chosen = async () => {
    const header = (await headerOf(client, block ?? "finalized")) as Hex | undefined;
    if (header !== undefined) return { header, number: decodeHeader(header).number };
    throw failure("ARGUMENT_INVALID", `The chain has no ${block === undefined ? "final block" : `block ${block}`}.`, {
      hint: "Name one with --block.",
    });
  };
  const first = options.fromBlock ?? deployment?.block ?? 0;
  const seen = new Sightings();
  const read = async (fromBlock: number, toBlock: number): Promise<void> => {
    const span = { fromBlock, toBlock, signal };
    await seen.readTransfers(client, span, (done) => onProgress?.("blocks", done - first, toBlock - first));
    if (deployment !== undefined) await seen.readDeployment(client, deployment, span);
  };
  const early = await chosen();
  // What cannot work is said before that hour.
  const chain = new ChainAt(client, early.number);
  const { supply, decimals } = await askToken(chain, token, []);
  requireFit(supply, decimals);
  await chain.nodes(token, []);
  await read(first, early.number);
  const late = await chosen();
  await read(early.number + 1, late.number);
  return { header: late.header, seen };
}

async function readToken(chain: ChainAt, state: ProvenState, { moved }: Sightings, options: MakeOptions) {
  const token = small(options.token);
  const byAmount = [...moved].sort(([, a], [, b]) => Number(b - a));
  const having = byAmount.filter(([, amount]) => amount !== 0n).map(([account]) => account);
  const likely = new Set([...(options.holders ?? []).map(small), ...having]);
  const told = await askToken(chain, token, [...likely]);
  const sample = told.balances.find(([, amount]) => amount > 0n);
  if (sample === undefined) throw unproved("No holder of the token is found.");
  const layout = await findLayout(state, told, sample);
  const balancesOf = async (accounts: Iterable<Address>): Promise<Stated["balances"]> => {
    const sorted = [...new Set(accounts)].sort();
    const slots = sorted.map((holder) => balanceSlot(layout, holder));
    const amounts = await state.words(token, slots);
    return Object.fromEntries(sorted.flatMap((holder, index) => (amounts[index] ? [[holder, amounts[index]]] : [])));
  };
  let balances = await balancesOf(likely);
  // Those who have sent all that they got are most, and are asked only where events have not told everything.
  if (sum(Object.values(balances)) !== told.supply) balances = await balancesOf([...likely, ...moved.keys()]);
  return { token, decimals: told.decimals, layout, balances };
}
