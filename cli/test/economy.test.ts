import { writeFile } from "node:fs/promises";
import { con } from "@conun/sdk";
import { expect } from "chai";
import { encryptKeystoreJsonSync, parseEther } from "ethers";
import { type LocalMarket, startLocalMarket } from "../src/local/market.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const DAY = 86_400;
const PASSWORD = "a long password of a test";
const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;

/** The whole economy by its commands, on a chain whose time passes as it is told to. */
describe("sale, vesting, fees, research, treasury and votes", function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const abort = new AbortController();
  let market: LocalMarket;

  before(async () => {
    const sale = { softCap: parseEther("1000"), secondRound: DAY, duration: 2 * DAY };
    market = await startLocalMarket({ sale, signal: abort.signal });
  });
  after(() => market?.stop());

  const run = async (argv: readonly string[], ...options: string[]) => {
    await writeFile(folder.path("deployment.json"), JSON.stringify(market.deployment));
    const network = ["--rpc", market.chain.rpc, "--deployment", folder.path("deployment.json")];
    const place = [...network, "--storage", market.storage.url, "--yes"];
    return conun([...argv, ...place, ...options], folder.env());
  };
  /** What a command that works says, as JSON. */
  const ask = async (...argv: string[]) => {
    const { code, stdout, stderr } = await run(argv, "--output", "json");
    expect(code, `${argv.join(" ")}\n${stdout}${stderr}`).to.equal(0);
    return JSON.parse(stdout);
  };
  /** The code with which one fails. */
  const fail = async (...argv: string[]): Promise<string> => {
    const { code, stderr } = await run(argv, "--log-format", "json");
    expect(code, argv.join(" ")).to.not.equal(0);
    return JSON.parse(stderr.trim().split("\n").at(-1) ?? "{}").code;
  };
  const say = async (...argv: string[]): Promise<string> => {
    const { code, stdout, stderr } = await run(argv);
    expect(code, `${argv.join(" ")}\n${stdout}${stderr}`).to.equal(0);
    return stdout;
  };
  const timeNow = async (): Promise<number> => {
    const client = await fetch(market.chain.rpc, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ jsonrpc: "2.0", id: 1, method: "eth_getBlockByNumber", params: ["latest", false] }),
    });
    return Number(((await client.json()) as { result: { timestamp: string } }).result.timestamp);
  };
  /** Has the network's votes make a call, and carries it out. */
  const decide = async (contract: string, name: string, ...args: string[]) => {
    const { proposal } = await ask("vote", "propose", contract, name, ...args, "--description", `${name} it`);
    await market.pass(3);
    await ask("vote", "cast", proposal, "for", "--reason", "it is right");
    expect(await fail("vote", "execute", proposal)).to.equal("USAGE");
    await market.pass(400);
    expect(await ask("vote", "execute", proposal)).to.include({ state: "queued" });
    expect(await ask("vote", "execute", proposal)).to.include({ state: "executed" });
    expect(await ask("vote", "execute", proposal), "whoever comes second").to.include({ state: "executed" });
    return proposal as string;
  };

  it("a sale is shown, bought from with what it takes, and claimed from", async () => {
    expect(await ask("sale", "show")).to.include({ status: "upcoming" });
    expect(await fail("sale", "buy", "1")).to.equal("SALE_NOT_OPEN");
    await market.pass(60);

    expect(await fail("sale", "buy", "1", "--with", "DOGE")).to.equal("USAGE");
    expect(await fail("sale", "buy", "much")).to.equal("USAGE");
    expect(await fail("sale", "buy", "20000"), "more than it has").to.equal("BALANCE_TOO_LOW");
    expect(await fail("sale", "buy", "2000000", "--with", "USDL", "--dry-run")).to.equal("BALANCE_TOO_LOW");
    expect(await say("sale", "buy", "0.5", "--dry-run")).to.match(
      /33333\.3+ CON for 0\.5 ETH \(\$1,000\)[\s\S]*nothing was sent/,
    );
    const bought = await ask("sale", "buy", "0.5");
    expect(bought.con).to.match(/^33333/);
    expect(await ask("sale", "buy", "90", "--with", "USDL")).to.include({ con: String(con("3000")) });

    // Somebody else needs a permit of whoever runs the sale.
    const buyer = market.account(1);
    await writeFile(folder.path("password"), PASSWORD, { mode: 0o600 });
    const wallet = ["--wallet", folder.path("wallet.json"), "--password-file", folder.path("password")];
    const { address, privateKey } = buyer;
    const json = encryptKeystoreJsonSync({ address, privateKey }, PASSWORD, { scrypt: { N: 2 } });
    await writeFile(folder.path("wallet.json"), json, { mode: 0o600 });
    expect(await fail("sale", "buy", "0.1", ...wallet)).to.equal("USAGE");
    const permit = folder.path("permit.json");
    await ask("sale", "permit", buyer.address, "--limit", "100", "--out", permit);
    expect(await fail("sale", "buy", "0.1", "--permit", permit)).to.equal("PERMIT_INVALID");
    expect(await fail("sale", "permit", buyer.address, "--limit", "9", ...wallet), "not the signer").to.equal("USAGE");
    // It has not that much, and need not: only what is taken leaves it.
    const limited = await ask("sale", "buy", "50000", "--permit", permit, ...wallet);
    expect(limited, "as much as the permit allows").to.include({ taken: String(parseEther("0.05")) });
    expect(await fail("sale", "buy", "0.1", "--permit", permit, ...wallet)).to.equal("LIMIT_REACHED");
    expect(await say("sale", "show", "--permit", permit)).to.match(/you may spend +\$0 of \$100/);

    const wider = folder.path("wider.json");
    await ask("sale", "permit", buyer.address, "--limit", "200", "--out", wider);
    expect(await fail("sale", "revoke", buyer.address, ...wallet)).to.equal("NOT_SIGNER");
    expect(await ask("sale", "revoke", buyer.address)).to.include({ leastNonce: "2" });
    expect(await fail("sale", "buy", "0.01", "--permit", wider, ...wallet)).to.equal("PERMIT_INVALID");

    expect(await fail("sale", "refund")).to.equal("SALE_NOT_OVER");
    await market.pass(2 * DAY);
    const { status, purchase } = await ask("sale", "show");
    expect(status).to.equal("succeeded");
    expect(purchase.paid).to.have.length(2);
    expect(await fail("sale", "claim")).to.equal("NOT_AVAILABLE_BEFORE");
    expect((await ask("vote", "list")).votes).to.include({ bought: purchase.con, staked: "0", total: purchase.con });
    await ask("vote", "delegate");
    await decide("sale", "setListing", String((await timeNow()) + DAY));
    await market.pass(3 * DAY);
    expect(await ask("sale", "claim")).to.include({ con: purchase.con });
    expect(await fail("sale", "claim")).to.equal("NOTHING_LEFT");
  });

  it("locked CON is listed, and released as it vests", async () => {
    const { vaults } = await ask("vesting", "show");
    expect(vaults.map(({ name }: { name: string }) => name)).to.include.members(["team", "advisors"]);
    expect(await say("vesting", "show")).to.match(/advisors +100000000 CON .* 4 equal parts/);
    const { amount } = await ask("vesting", "release", "operation");
    expect(BigInt(amount) > 0n).to.equal(true);
    expect(await fail("vesting", "release", "mine")).to.equal("USAGE");
  });

  it("a project is approved by votes, given to, and pays for its jobs", async () => {
    const { id } = await ask("research", "register", "How proteins fold\u001b[31m");
    expect(await say("research", "list"))
      .to.include(id)
      .and.not.include("\u001b[31m");
    expect(await fail("research", "donate", "5", "--project", id)).to.equal("PROJECT_NOT_ACTIVE");
    const map = ["job", "map", PRIMES, "--lines", folder.path("inputs"), "--resolver", "proofs", "--no-wait"];
    await writeFile(folder.path("inputs"), "100\n200\n");
    const early = await run([...map, "--project", id, "--budget", "0", "--step-price", "0.001"]);
    expect(early.stderr).to.match(/SPEC_INVALID: The research project is not approved/);
    const later = new Date(((await timeNow()) + 90 * DAY) * 1000).toISOString().slice(0, 10);
    const proposal = await decide("research", "approve", id, later);
    expect(await say("vote", "show", proposal)).to.match(/research: approve\(id 0x.*executed/s);
    await ask("research", "member", id, market.account(2).address);
    await ask("research", "donate", "5", "--project", id);
    expect(await ask("research", "donate", "1")).to.include({ amount: String(con("1")) });

    const { jobId } = await ask(...map, "--project", id, "--budget", "0", "--step-price", "0.001");
    expect(await fail("research", "sponsor", jobId, "6")).to.equal("POT_TOO_SMALL");
    const { readyAt } = await ask("research", "sponsor", jobId, "2");
    expect((await ask("research", "show", id)).announced).to.deep.equal([
      { jobId, waiting: String(con("2")), readyAt, isDue: false },
    ]);
    expect(await fail("research", "pay", jobId)).to.equal("SPONSORSHIP_NOT_DUE");
    await market.pass(3 * DAY);
    expect(await ask("research", "pay", jobId)).to.include({
      amount: String(con("1.25")),
      waiting: String(con("0.75")),
    });
    expect(await fail("research", "pay", jobId)).to.equal("POT_PACE_EXCEEDED");
    expect(await ask("research", "show", id)).to.include({ funds: String(con("3.75")), active: true });
    await ask("research", "cancel", jobId);
    await ask("job", "cancel", jobId);
    expect(await ask("research", "show", id)).to.deep.include({ funds: String(con("5")), announced: [] });
    await ask("research", "suspend", id);
    expect(await ask("research", "show", id)).to.include({ active: false });
    expect(await fail("research", "show", "me")).to.equal("ARGUMENT_INVALID");
  });

  it("fees are shared by anybody", async () => {
    expect(await say("fees", "show")).to.match(/40 % +to workers and stakers/);
    expect(await ask("fees", "split")).to.include({ rewards: "0", research: "0", treasury: "0" });
  });

  it("the treasury pays what was announced a week before", async () => {
    const { treasury, token } = market.deployment;
    await market.give(treasury as string, con("1000"));
    const from = await timeNow();
    const spender = market.account(0).address;
    const budget = {
      spender,
      asset: token,
      purpose: "services",
      from,
      until: from + 60 * DAY,
      limit: String(con("100")),
      spent: 0,
    };
    await decide("treasury", "open", JSON.stringify(budget));
    await writeFile(folder.path("invoice.txt"), "Two days of work");
    const to = market.account(3).address;
    const document = ["--document", folder.path("invoice.txt"), "--hint", "https://conun.example/invoice"];
    expect(await fail("treasury", "announce", "0", to, "101", ...document)).to.equal("BUDGET_EXCEEDED");
    await ask("treasury", "announce", "0", to, "40.5", ...document);
    await ask("treasury", "announce", "0", to, "1", ...document);
    expect(await fail("treasury", "pay", "0")).to.equal("NOTICE_NOT_OVER");
    await ask("treasury", "cancel", "1");
    await market.pass(8 * DAY);
    await ask("treasury", "pay", "0");
    const shown = await say("treasury", "show");
    expect(shown)
      .to.match(/959\.5 CON/)
      .and.match(/paid +40\.5 CON/)
      .and.match(/cancelled +1 CON/);
  });

  it("votes are listed, and each is cast once", async () => {
    const { proposals, votes } = await ask("vote", "list");
    expect(proposals).to.have.length(3);
    expect(proposals[0].description).to.equal(`setListing it\n\n#proposer=${proposals[0].proposer.toLowerCase()}`);
    expect(BigInt(votes.total) > con("1000000000")).to.equal(true);
    expect(await fail("vote", "cast", proposals[0].id, "for")).to.equal("GOVERNOR_UNEXPECTED_PROPOSAL_STATE");
    expect(await fail("vote", "propose", "bank", "rob", "--description", "no")).to.equal("USAGE");
    const unknown = await run(["vote", "propose", "splitter", "setShare", "1", "--description", "no"]);
    expect(unknown.stderr).to.match(/setResearchShare/);
    const many = await run(["vote", "propose", "splitter", "setResearchShare", "1", "2", "--description", "no"]);
    expect(many.stderr).to.match(/Its signature is setResearchShare\(uint32 parts\)/);
    const share = ["vote", "propose", "splitter", "setResearchShare"];
    const impossible = await fail(...share, "900000", "--description", "no");
    expect(impossible, "what could never hold").to.equal("SHARE_OUT_OF_BOUNDS");
    const { proposal } = await ask(...share, "300000", "--description", "more");
    expect(await fail(...share, "300000", "--description", "more"), "twice").to.equal("ARGUMENT_INVALID");
    await market.pass(3);
    await ask("vote", "delegate", market.account(5).address);
    expect(await say("vote", "cast", proposal, "for", "--dry-run")).to.match(/vote "for" with \d{9}/);
  });
});
