import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import {
  accessHeaders,
  extendInvitation,
  useInvitation,
  withdrawInvitation,
  withInvitation,
} from "../src/access/invitations.ts";
import { withoutCredentials } from "../src/credentials.ts";
import { loadInvitations, saveInvitation } from "../src/node/invitations.ts";
import { conunPaths } from "../src/node/paths.ts";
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
