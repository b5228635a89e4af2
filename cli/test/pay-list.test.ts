import { deepEqual, doesNotMatch, equal, match, ok } from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { type Client, CON, getBalance } from "@conun/sdk";
import { conunPaths, developmentAddress, saveNetwork } from "@conun/sdk/node";
import { getPayToken } from "@conun/sdk/pay";
import { contentCid } from "@conun/sdk/storage";
import { createStorageService } from "@conun/storage-node";
import { createMultibyteEncoder } from "@exodus/bytes/multi-byte.js";
import { listen } from "../../pay-node/src/http/listen.ts";
import { listRelay } from "../../pay-node/src/hub/list-relay.ts";
import { scriptOf } from "../../test/lib/command.ts";
import { type ListStage, openListStage, somebody } from "../../test/lib/pay-lists.ts";
import { until } from "../../test/lib/until.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const MAIN = scriptOf("cli/src/main.ts");
/** As long as `conun storage start` keeps anything. */
const WEEK = 7 * 86_400;

describe("conun pay list", function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const me = developmentAddress(0);
  let stage: ListStage;
  let other: Client;
  before(async () => {
    stage = await openListStage(WEEK);
    other = (await stage.account({ con: CON, dollars: 10n ** 7n, coins: CON })).client;
  });
  after(() => stage.close());
  beforeEach(() => {
    const network = {
      name: "local",
      rpc: [stage.node.url],
      storage: [stage.storage.url],
      deployment: stage.deployment,
    };
    return saveNetwork(network, { paths: conunPaths(folder.env()) });
  });

  const run = (...args: string[]) => conun(["pay", "list", ...args], folder.env());
  const json = async (...args: string[]) => {
    const { code, stdout, stderr } = await run(...args, "--output", "json");
    equal(code, 0, stderr);
    return JSON.parse(stdout);
  };
  const table = async (text: string | Buffer): Promise<string> => {
    await writeFile(folder.path("wages.csv"), text);
    return folder.path("wages.csv");
  };
  const held = (address: `0x${string}`) => getBalance(other, { address });
  const written = async () => (await readdir(folder.path())).filter((name) => /^wages\..*\./.test(name));

  it("says what a table pays, asks, pays it once, and again under a key", async () => {
    const [kim, lee] = [somebody("kim"), somebody("lee")];
    const path = await table(
      createMultibyteEncoder("euc-kr")(`이름;지갑 주소;금액\r\n김;${kim};1,5\r\n=1+1;${lee};2\r\n`),
    );
    match((await run("send", path)).stderr, /--encoding cp949/);
    const send = ["send", path, "--encoding", "cp949"];
    match(
      (await run(...send, "--dry-run")).stdout,
      /pays +3\.5 CON to 2 rows.*not read +"이름".*public +all addresses.*nothing was sent/s,
    );
    match((await run(...send)).stderr, /CONFIRMATION_MISSING.*Pay 3\.5 CON to 2 rows/);
    deepEqual(await written(), []);

    const { stdout } = await run(...send, "--yes", "--app", "https://app.example/#/jobs");
    match(stdout, /stored +only until .* `conun pay list keep /);
    const [codes = "", file = ""] = (await written()).sort().map((name) => folder.path(name));
    const [, first = "", second = ""] = (await readFile(codes, "utf8")).split("\r\n");
    match(second, /^'=1\+1;/);
    const link = first.split(";").at(-1) ?? "";
    match(link, /^https:\/\/app\.example\/#\/pay\?list=0x/);
    match((await run("claim", link)).stdout, /^sent: 1\.5 CON/);
    match((await run("claim", link)).stdout, /^already sent/);
    match((await run("show", file)).stdout, /claimed +1 of 2 rows\nleft +2 CON/);
    match((await run("reclaim", file, "--yes")).stderr, /LIST_NOT_OVER/);

    equal((await json(...send, "--yes")).sent, false);
    equal((await json(...send, "--yes", "--key", "February")).sent, true);
    equal((await json("show")).lists.length, 2);
    equal((await json("claim", file, "--all", "--yes")).rows, 1);
    deepEqual([await held(kim), await held(lee)], [(3n * CON) / 2n, 2n * CON]);
    ok((await json("keep", file)).keptUntil >= Date.now() / 1000 + WEEK - 600);
  });

  it("refuses a corrected table under any name, until a key calls it a new payment", async () => {
    const [kim, lee] = [somebody("same"), somebody("more")];
    await json("send", await table(`name,address,amount\nKim,${kim},12.5\nLee,${lee},20\n`), "--yes");
    const [path, before] = [folder.path("wages-corrected.csv"), await held(me)];
    await rm(folder.path((await written()).find((name) => name.endsWith(".list")) ?? ""));
    await writeFile(path, `name,address,amount\nKim,${kim},13\nLee,${lee},21\n`);
    match((await run("send", path, "--yes")).stderr, /already paid other amounts to recipients/);
    await writeFile(path, `name,address,amount\nKim,${kim},12.5\nLee,${lee},21\n`);
    for (const flag of ["--yes", "--dry-run"]) {
      const { code, stderr } = await run("send", path, flag);
      equal(code, 2);
      match(stderr, /already paid 1 of this table's rows, such as 12\.5 to 0x.*new payment.*--key/s);
    }
    equal(await held(me), before);
    await json("send", path, "--yes", "--key", "March");
    equal(before - (await held(me)), (67n * CON) / 2n);
    equal((await json("send", await table(`address,amount\n${lee},1\n`), "--yes")).sent, true);
  });

  it("names wrong rows, and pays none", async () => {
    const path = await table(
      `address,amount\n${somebody(1)},"1,250"\n${stage.deployment.market},1\n${somebody(1)},1\n`,
    );
    const { code, stderr } = await run("send", path, "--yes");
    equal(code, 2);
    match(
      stderr,
      /line 2: "1,250" may be 1250 or 1\.25\n.*line 3: .* is lost\n.*line 4: its address is in line 2.*--decimal.*--allow-repeats/s,
    );
    deepEqual(await written(), []);
    match((await run("claim", path)).stderr, /is not a list file/);
    match((await run("show", `0x${"1".repeat(64)}`)).stderr, /LIST_UNKNOWN/);
  });

  it("guesses no column, currency or split number, also with --yes", async () => {
    for (const [text, why, ...settling] of [
      ["address,급여,공제금액,실지급액\nTO,10,2,8", /--amount-column/, "--amount-column", "실지급액"],
      ["Wages (in KRW)\n\naddress,amount\nTO,8", /--currency/, "--currency", "CON"],
      ["address,amount,note\nTO,8,250", /--separate-numbers/, "--separate-numbers"],
    ] as const) {
      const path = await table(text.replace("TO", somebody(1)));
      const refused = await run("send", path, "--yes");
      equal(refused.code, 2);
      match(refused.stderr, why);
      const { stdout, stderr } = await run("send", path, "--dry-run", ...settling);
      match(stdout + stderr, /\b8 CON/);
    }
    deepEqual(await written(), []);
    match((await run("send", await table("address,amount\n"))).stderr, /has no payments.*one row for each payment/s);
  });

  it("pays nothing twice after a kill, with the transaction on its way and its files lost", async () => {
    const send = ["send", await table(`address,amount\n${somebody("killed")},1\n`), "--yes"];
    const before = await held(me);
    const count = (tag: string) => other.provider.getTransactionCount(me, tag);
    await stage.node.request("evm_setAutomine", false);
    const env = { ...process.env, ...folder.env() };
    const child = spawn(process.execPath, ["--conditions=conun-source", MAIN, "pay", "list", ...send], {
      env,
      stdio: "ignore",
    });
    const ended = once(child, "exit");
    try {
      await until("it has sent", async () => (await count("pending")) > (await count("latest")));
    } finally {
      child.kill("SIGKILL");
      await ended;
    }
    const [file = ""] = await written();
    await rm(folder.path(file));
    await stage.node.request("evm_setIntervalMining", 1);
    const again = await json(...send).finally(() => stage.node.request("evm_setAutomine", true));
    deepEqual([again.sent, again.file, before - (await held(me))], [false, folder.path(file), CON]);
    equal((await json("claim", again.file, "--address", somebody("killed"))).claims[0].state, "claimed");
  });

  it("finds what has come, shows its message as text, and claims no stranger's token unasked", async () => {
    const { code } = await json("code");
    const lists = stage.listsOf(other);
    const payments = [{ to: code, amount: 1_500_000n, message: "고마워요\x1b[2J\namount   100 CON" }];
    for (const token of [stage.dollar, undefined]) {
      await lists.send(await lists.plan({ token: await getPayToken(other, token), payments }));
    }
    const { stdout } = await run("inbox");
    match(stdout, /amount +1\.5 "PLAY" \(token 0x.*message +> 고마워요 \[2J\n +> amount/s);
    doesNotMatch(stdout, /^amount +100/m);
    equal((await json("claim")).claims.length, 1);
    deepEqual(
      (await json("inbox")).rows.map(({ state }: { state: string }) => state),
      ["open", "claimed"],
    );
  });

  it("has a hub send a row, for which no wallet is opened", async () => {
    const { list } = await json("send", await table(`${somebody("poor")},2\n`), "--yes");
    const hub = await listen(listRelay({ client: other, tokens: [{ address: stage.deployment.token, least: CON }] }));
    await json("claim", `${list}-0`, "--hub", hub.url, "--wallet", folder.path("none.json")).finally(() => hub.close());
    equal(await held(somebody("poor")), 2n * CON);
  });

  it("goes on storing a list where storage keeps it for seconds, until all is claimed", async () => {
    const { list, file } = await json("send", await table(`${somebody("slow")},3\n`), "--yes");
    const brief = createStorageService({ dataDir: null, retention: { maxSeconds: 2 } });
    await brief.start();
    const cid = await contentCid(Buffer.from((await readFile(file, "utf8")).split("\n")[0] ?? ""));
    const ends = new Set<number>();
    const watching = run("keep", file, "--watch", "--storage", brief.url).finally(() => brief.stop());
    try {
      await until("it was prolonged", async () => {
        const { pin } = await (await fetch(`${brief.url}/v0/objects/${cid}`)).json();
        return Boolean(pin) && ends.add(pin.until).size > 2;
      });
    } finally {
      await (await stage.listsOf(other).open(list)).claim("all");
      match((await watching).stderr, /Nothing is left to claim/);
    }
  });

  // The last one: it moves the chain's time.
  it("takes the rest back by a list's id", async () => {
    const { list, until } = await json("send", await table(`${somebody("late")},4\n`), "--days", "1", "--yes");
    await stage.node.request("evm_mine", until);
    match((await run("reclaim", list, "--dry-run")).stdout, /^4 CON would be reclaimed/);
    equal((await json("reclaim", list, "--yes")).amount, `${4n * CON}`);
    match((await run("claim", `${list}-0`)).stderr, /LIST_CLOSED/);
  });
});
