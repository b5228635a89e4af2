import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { appFiles, listen, placeOf, type Serving } from "@conun/cli-kit/internal";
import { expect } from "chai";

const LARGE = 20_000_000;

describe("the files of a release, served beside the web app", () => {
  let folder = "";
  let app: Serving;
  let sent = 0;
  const put = (name: string, content: string | Buffer): void => writeFileSync(join(folder, "release", name), content);
  const list = (...names: string[]): void =>
    put("SHA256SUMS", names.map((name) => `${"0".repeat(64)}  ${name}\n`).join(""));
  const ask = (path: string, method = "GET"): Promise<Response> => fetch(app.url + path, { method });

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-offered-"));
    mkdirSync(join(folder, "release", "folder"), { recursive: true });
    sent = 0;
    const folders = [undefined, join(folder, "none"), join(folder, "release")];
    const send = appFiles(undefined, () => ({ networks: [{ id: "one" }] }), folders);
    const server = createServer((request, response) =>
      send(request, response, placeOf(request) as URL, (bytes) => {
        sent += bytes;
      }),
    );
    app = await listen(server, 0, "127.0.0.1");
  });
  afterEach(async () => {
    await app.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it("are named by the network as soon as there are some", async () => {
    put("conun.zip", "a program");
    expect(await (await ask("networks.json")).json()).to.deep.equal({ networks: [{ id: "one" }] });
    list("conun.zip");
    expect(await (await ask("networks.json")).json()).to.deep.equal({
      networks: [{ id: "one", downloads: "release/" }],
    });
    expect([(await ask("release/conun.zip", "HEAD")).headers.get("content-length"), sent]).to.deep.equal(["9", 0]);
    expect([await (await ask("release/conun.zip")).text(), sent]).to.deep.equal(["a program", 9]);
    expect(await (await ask("release/SHA256SUMS")).text()).to.contain("  conun.zip");
  });

  it("are only those that the list names, in its own folder", async () => {
    for (const name of ["conun.zip", "key.pem", "../outside", "folder/inside"]) put(name, "text");
    list("conun.zip", "../outside", "folder/inside", "folder", "gone.zip");
    for (const name of [
      "key.pem",
      "..%2foutside",
      "folder/inside",
      "folder",
      "gone.zip",
      "SHA256SUMS.sig",
      "",
      "%00",
    ]) {
      expect((await ask(`release/${name}`)).status, name).to.equal(404);
    }
    expect((await ask("release/conun.zip", "POST")).status).to.equal(404);
  });

  it("go on being served after a download was given up", async () => {
    put("conun.zip", Buffer.alloc(LARGE));
    list("conun.zip");
    await (await ask("release/conun.zip")).body?.cancel();
    expect((await (await ask("release/conun.zip")).arrayBuffer()).byteLength).to.equal(LARGE);
  });
});
