// Events only tell where to look: every amount comes from a proof.
import "@conun/sdk/economy";
import { conunTokenAbi, type Deployment, eventTopics } from "@conun/contracts";
import { earlierDeployments } from "@conun/contracts/internal";
import { type Address, type Client, encodeJobSpec, eventsNamed, type Hex, type JobId, logRanges } from "@conun/sdk";
import { addressIn } from "../proof/slots.ts";

export const small = (address: string): Address => address.toLowerCase() as Address;

interface Span {
  readonly fromBlock: number;
  readonly toBlock: number;
  readonly signal: AbortSignal;
}

interface MarketSightings {
  /** Who has earned or prepaid there. */
  readonly customers: Set<Address>;
  readonly jobs: Map<JobId, { readonly spec: Hex; readonly payers: Set<Address> }>;
}

/** Who has ever had to do with a token, and with the contracts of its deployment. */
export class Sightings {
  /** What each account got less what it sent. */
  readonly moved = new Map<Address, bigint>();
  readonly buyers = new Set<Address>();
  readonly stakers = new Set<Address>();
  /** The current market, and those that upgrades have replaced. */
  readonly markets = new Map<Address, MarketSightings>();
  /** Of research projects. */
  readonly pots = new Set<Address>();

  async readTransfers(client: Client, span: Span, onBlock: (block: number) => void): Promise<void> {
    const query = { addresses: [client.deployment.token], topics: [[eventTopics(conunTokenAbi).Transfer]] };
    for await (const { logs, toBlock } of logRanges(client, [query], span)) {
      for (const { topics, data } of logs) {
        // Old tokens index other fields, or none.
        const words = [...topics.slice(1), ...(data.slice(2).match(/.{64}/g) ?? []).map((word) => `0x${word}`)];
        const [from = 0n, to = 0n, amount = 0n] = words.map(BigInt);
        this.#move(addressIn(from), -amount);
        this.#move(addressIn(to), amount);
      }
      onBlock(toBlock);
    }
  }

  async readDeployment(client: Client, deployment: Deployment, span: Span): Promise<void> {
    const { sale, registry } = deployment;
    if (sale !== undefined) {
      const bought = eventsNamed(client, { contract: "sale", address: sale }, ["Bought"], [], span);
      for await (const { buyer } of bought) this.buyers.add(small(buyer));
    }
    const staked = eventsNamed(client, { contract: "registry", address: registry }, ["Staked"], [], span);
    for await (const { owner } of staked) this.stakers.add(small(owner));
    for (const one of [...earlierDeployments(deployment), deployment]) await this.#readMarket(client, one, span);
  }

  async #readMarket(client: Client, { research, market }: Deployment, span: Span): Promise<void> {
    if (research !== undefined) {
      const projects = eventsNamed(
        client,
        { contract: "research", address: research },
        ["ProjectRegistered"],
        [],
        span,
      );
      for await (const { pot } of projects) this.pots.add(small(pot));
    }
    const seen: MarketSightings = this.markets.get(small(market)) ?? { customers: new Set(), jobs: new Map() };
    this.markets.set(small(market), seen);
    const names = ["JobPosted", "JobFunded", "PrepaidChanged", "AssignmentPaid", "PayReleased"] as const;
    for await (const event of eventsNamed(client, { contract: "market", address: market }, names, [], span)) {
      if (event.name === "JobPosted")
        seen.jobs.set(event.jobId, { spec: encodeJobSpec(event.spec), payers: new Set() });
      else if (event.name === "JobFunded") seen.jobs.get(event.jobId)?.payers.add(small(event.payer));
      else seen.customers.add(small(event.name === "PrepaidChanged" ? event.requester : event.owner));
    }
  }

  #move(account: Address, amount: bigint): void {
    this.moved.set(account, (this.moved.get(account) ?? 0n) + amount);
  }
}
