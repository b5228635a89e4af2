import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect } from "chai";
import { AbiCoder, ZeroAddress, ZeroHash } from "ethers";
import {
  accessHeaders,
  extendInvitation,
  secretFor,
  useInvitation,
  withdrawInvitation,
  withInvitation,
} from "../src/access/invitations.ts";
import { withoutCredentials } from "../src/credentials.ts";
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

  it("follows a change of validators only if the hosts that report it have the invitation", async () => {
    await using stack = new AsyncDisposableStack();
    const seats = [[ZeroAddress, ZeroHash, ["0x61", "0x0000", Buffer.from(second), "0x", "0x"]]];
    const list = AbiCoder.defaultAbiCoder().encode(["(address,bytes32,(bytes,bytes2,bytes,bytes,bytes))[]"], [seats]);
    const server = stack.use(
      createServer(async (request, response) => {
        const { id, method } = await json(request);
        response.end(JSON.stringify({ id, jsonrpc: "2.0", result: method === "eth_call" ? list : "0x1" }));
      }),
    );
    await once(server.listen(0, "127.0.0.1"), "listening");
    const host = `http://127.0.0.1:${server.address().port}`;
    stack.defer(() => withdrawInvitation([host]));
    const follow = async () => {
      const rpc = stack.adopt(new MemberPool([`${host}/rpc`]), (pool) => pool.close());
      const members = await followMembers({ deployment: { members: ZeroAddress }, rpc }, [{ url: first }]);
      expect(members.map(({ url }) => url)).to.deep.equal([second]);
      return [first, second].map(secretFor);
    };
    expect(await follow()).to.deep.equal(["s3cret", undefined]);
    useInvitation(`${host}/invite/strange`);
    expect(await follow()).to.deep.equal(["s3cret", undefined]);
    useInvitation(`${host}/invite/s3cret`);
    expect(await follow()).to.deep.equal([undefined, "s3cret"]);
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

  it("is saved privately, for the current validators", async () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-invitations-"));
    const options = { paths: conunPaths({ CONUN_CONFIG_DIR: folder }) };
    try {
      await saveInvitation(first, [other], options);
      await saveInvitation(first, [second], options);
      withdrawInvitation([first]);
      await loadInvitations(options);
      expect([first, second, other].map(isSentTo)).to.deep.equal([true, true, false]);
      if (process.platform !== "win32") expect(statSync(join(folder, "invitations.json")).mode & 0o077).to.equal(0);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
