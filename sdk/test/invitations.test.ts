import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect } from "chai";
import { AbiCoder, ZeroAddress, ZeroHash } from "ethers";
import { withoutCredentials } from "../src/credentials.ts";
import {
  accessHeaders,
  extendInvitation,
  secretFor,
  useInvitation,
  withdrawInvitation,
  withInvitation,
} from "../src/http/invitations.ts";
import { findNetwork } from "../src/members/find.ts";
import { followMembers } from "../src/members/follow.ts";
import { loadInvitations, saveInvitation } from "../src/node/invitations.ts";
import { conunPaths } from "../src/node/paths.ts";
import { MemberPool } from "../src/rpc/members/pool.ts";
import { rawCid } from "../src/storage/cid.ts";
import { httpStorage } from "../src/storage/http/http-storage.ts";
import { buildManifestUri } from "../src/storage/manifest-uri.ts";

describe("an invitation", () => {
  const [first, second, other] = ["https://one.example/lab", "https://two.example", "https://other.example"];
  const isSentTo = (url) => accessHeaders(url).authorization === "Bearer s3cret";
  beforeEach(() => expect(useInvitation(`${first}/invite/s3cret`)).to.equal(first));
  afterEach(() => withdrawInvitation([first, second, other]));

  it("is sent only below its validator's URL", () => {
    expect([first, `${first}/rpc`, "wss://ONE.example:443/lab/rpc"].filter(isSentTo)).to.have.length(3);
    const near = [`${first}2`, `${first}/../x`, "http://one.example/lab", "https://one.example:444/lab"];
    expect(
      [...near, "https://one.example.other.example/lab", `${other}/${first}`, "nonsense"].filter(isSentTo),
    ).to.deep.equal([]);
    expect(withInvitation(`${first}/rpc`)).to.equal(`${first}/invite/s3cret/rpc`);
  });

  it("is not sent to the other hosts that a manifest URI names", async () => {
    const seen = {};
    const fetch = async (url, { headers }) => {
      seen[new URL(url).host] = headers.authorization;
      return new Response("", { status: 404 });
    };
    const reading = httpStorage({ url: `${first}/storage`, fetch }).get(String(await rawCid(new Uint8Array(1))), {
      providers: [other],
    });
    await reading.catch(() => undefined);
    expect(seen).to.deep.equal({ "one.example": "Bearer s3cret", "other.example": undefined });
  });

  it("extends to the validators that its own name, not to a stranger's list that includes one", () => {
    extendInvitation([first, other], [first, other]);
    extendInvitation([first], [second]);
    expect([second, other].map(isSentTo)).to.deep.equal([true, false]);
  });

  it("is not sent to its validator's address under somebody else's pin", () => {
    useInvitation(`${second}/invite/s3cret`);
    expect([`${second}/storage`, `${second}/tls-${"A".repeat(43)}/storage`].map(isSentTo)).to.deep.equal([true, false]);
  });

  it("is extended to HTTP on another machine only if it was given for HTTP, also in an earlier run", async () => {
    using stack = new DisposableStack();
    const folder = stack.adopt(mkdtempSync(join(tmpdir(), "conun-invitations-")), (at) =>
      rmSync(at, { recursive: true }),
    );
    const plain = ["http://plain.example", "http://127.0.0.1.example", "http://127.0.0.1:8600"];
    stack.defer(() => withdrawInvitation(plain));
    const reached = async (saved, given = second) => {
      withdrawInvitation([second, ...plain]);
      writeFileSync(join(folder, "invitations.json"), JSON.stringify(saved));
      await loadInvitations({ paths: conunPaths({ CONUN_CONFIG_DIR: folder }) });
      extendInvitation([useInvitation(given)], plain);
      return plain.filter(secretFor);
    };
    expect(await reached({}, `${second}/invite/given-a`)).to.deep.equal([plain[2]]);
    expect(await reached({ [second]: "saved-a" })).to.deep.equal([plain[2]]);
    expect(await reached({ [plain[0]]: "given-b" }, `${second}/invite/given-b`)).to.deep.equal([plain[2]]);
    expect(await reached({}, `${plain[0]}/invite/given-c`)).to.deep.equal(plain);
    expect(await reached({ [second]: "saved-b", [plain[0]]: "saved-b" })).to.deep.equal(plain);
  });

  describe("on a network whose validators change", () => {
    const [own, lookAlike] = ["11", "22"].map((digits) => `0x${digits.repeat(20)}`);
    const contracts = ["deployer", "token", "seed", "timelock", "registry", "annex", "market", "members"];
    const deployment = { chainId: 4021, block: 0, ...Object.fromEntries(contracts.map((name) => [name, own])) };
    const membersAt = (urls) => urls.map((url) => ({ account: ZeroAddress, name: "a", country: "", url }));
    let stack: AsyncDisposableStack;
    beforeEach(() => {
      stack = new AsyncDisposableStack();
    });
    afterEach(() => stack.disposeAsync());

    /** A validator that lists the URLs in `listed`, whichever contract is asked, and notes the credentials that it gets. */
    async function startValidator(listed = []) {
      const validator = { listed, seen: new Set(), isDown: false };
      const server = createServer(async (request, response) => {
        validator.seen.add(request.headers.authorization);
        response.setHeader("connection", "close");
        if (validator.isDown) return response.writeHead(503).end();
        const networks = [{ deployment, members: membersAt(validator.listed) }];
        if (request.url === "/networks.json") return response.end(JSON.stringify({ networks }));
        const seats = validator.listed.map((url) => [
          ZeroAddress,
          ZeroHash,
          ["0x61", "0x0000", Buffer.from(url), "0x", "0x"],
        ]);
        const list = AbiCoder.defaultAbiCoder().encode(
          ["(address,bytes32,(bytes,bytes2,bytes,bytes,bytes))[]"],
          [seats],
        );
        const { id, method } = await json(request);
        response.end(JSON.stringify({ id, jsonrpc: "2.0", result: method === "eth_call" ? list : "0x1" }));
      });
      await once(stack.use(server).listen(0, "127.0.0.1"), "listening");
      validator.url = `http://127.0.0.1:${server.address().port}`;
      stack.defer(() => withdrawInvitation([validator.url]));
      return validator;
    }
    function follow({ url }, contract) {
      const rpc = stack.adopt(new MemberPool([`${url}/rpc`]), (pool) => pool.close());
      return followMembers({ deployment: { members: contract }, rpc }, [{ url: first }]);
    }

    it("follows only if the hosts that report the change have it", async () => {
      const host = await startValidator([second]);
      const secretsAfter = async () => {
        expect(await follow(host, own)).to.deep.equal(membersAt([second]));
        return [first, second].map(secretFor);
      };
      expect(await secretsAfter()).to.deep.equal(["s3cret", undefined]);
      useInvitation(`${host.url}/invite/strange`);
      expect(await secretsAfter()).to.deep.equal(["s3cret", undefined]);
      useInvitation(`${host.url}/invite/s3cret`);
      expect(await secretsAfter()).to.deep.equal([undefined, "s3cret"]);
    });

    it("leaves out a validator without HTTPS, and still follows the others", async () => {
      const host = await startValidator();
      host.listed = [host.url, "http://plain.invalid"];
      const found = await findNetwork(`${host.url}/invite/s3cret`);
      expect(found.rpc).to.deep.equal([`${host.url}/rpc`]);
      const rpc = stack.adopt(new MemberPool(found.rpc), (pool) => pool.close());
      host.listed.push(second);
      await followMembers({ deployment, rpc }, found.members);
      expect(host.listed.map(isSentTo)).to.deep.equal([true, false, true]);
      expect(rpc.health().map(({ url }) => url)).to.have.members([`${host.url}/rpc`, `${second}/rpc`]);
    });

    it("does not follow the list of a look-alike contract on the same chain", async () => {
      const host = await startValidator([other]);
      useInvitation(`${host.url}/invite/s3cret`);
      const outcome = await follow(host, lookAlike).catch((error) => error);
      expect([first, other].map(secretFor)).to.deep.equal(["s3cret", undefined]);
      expect(outcome.message).to.contain(`No validator confirms that ${lookAlike}`);
    });

    it("is not given to remembered validators that were removed, whatever they say", async () => {
      const [named, ...removed] = [await startValidator(), await startValidator(), await startValidator()];
      const all = [named, ...removed].map(({ url }) => url);
      named.listed = [named.url];
      for (const validator of removed) validator.listed = all;
      await findNetwork(`${named.url}/invite/new`, { known: { deployment, members: membersAt(all) } });
      expect(removed.flatMap(({ seen }) => [...seen])).not.to.contain("Bearer new");
      expect(all.map(secretFor)).to.deep.equal(["new", undefined, undefined]);
    });

    it("reaches remembered validators that are still listed, and all of them if its own is down", async () => {
      const [named, kept] = [await startValidator(), await startValidator()];
      named.listed = kept.listed = [named.url, kept.url];
      const known = { deployment, members: membersAt(named.listed) };
      await findNetwork(`${named.url}/invite/one`, { known });
      named.isDown = true;
      await findNetwork(`${named.url}/invite/two`, { known });
      expect([...kept.seen]).to.deep.equal(["Bearer one", "Bearer two"]);
    });
  });

  it("is replaced by a later one for its validators, not by that of a network that lists them", () => {
    const open = (url, secret, listed) => {
      extendInvitation([useInvitation(`${url}/invite/${secret}`)], listed);
      return [first, second, other].map(secretFor);
    };
    expect(open(first, "s3cret", [first, second])).to.deep.equal(["s3cret", "s3cret", undefined]);
    expect(open(other, "strange", [first, second, other])).to.deep.equal(["s3cret", "s3cret", "strange"]);
    expect(open(second, "new", [first, second])).to.deep.equal(["new", "new", "strange"]);
  });

  it("is replaced in the same way when an earlier process has saved it", async () => {
    using stack = new DisposableStack();
    const folder = stack.adopt(mkdtempSync(join(tmpdir(), "conun-invitations-")), (at) =>
      rmSync(at, { recursive: true }),
    );
    const options = { paths: conunPaths({ CONUN_CONFIG_DIR: folder }) };
    const all = [first, second, other];
    const open = async (url, secret, listed) => {
      withdrawInvitation(all);
      useInvitation(`${url}/invite/${secret}`);
      await loadInvitations(options);
      extendInvitation([url], listed);
      await saveInvitation(url, listed, options);
      const saved = JSON.parse(readFileSync(join(folder, "invitations.json"), "utf8"));
      expect(all.map((one) => saved[one])).to.deep.equal(all.map(secretFor));
      return all.map(secretFor);
    };
    expect(await open(first, "s3cret", [first, second])).to.deep.equal(["s3cret", "s3cret", undefined]);
    expect(await open(other, "strange", all)).to.deep.equal(["s3cret", "s3cret", "strange"]);
    expect(await open(other, "stranger", all)).to.deep.equal(["s3cret", "s3cret", "stranger"]);
    expect(await open(second, "new", [first, second])).to.deep.equal(["new", "new", "stranger"]);
  });

  it("is left out of messages and manifest URIs", async () => {
    const [url, cid] = [`${first}/invite/s3cret/storage`, String(await rawCid(new Uint8Array(1)))];
    expect(withoutCredentials(url)).to.equal(`${first}/storage`);
    expect(buildManifestUri({ cid, providers: [url] })).to.equal(`${cid} ${first}/storage`);
  });

  it("is saved privately, for the current validators that use it", async () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-invitations-"));
    const options = { paths: conunPaths({ CONUN_CONFIG_DIR: folder }) };
    try {
      extendInvitation([first], [second, other]);
      await saveInvitation(first, [other], options);
      withdrawInvitation([other]);
      await saveInvitation(first, [second, other], options);
      withdrawInvitation([first, second]);
      await loadInvitations(options);
      expect([first, second, other].map(isSentTo)).to.deep.equal([true, true, false]);
      if (process.platform !== "win32") expect(statSync(join(folder, "invitations.json")).mode & 0o077).to.equal(0);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
