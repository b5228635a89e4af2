// OCI layouts for tests, written without the SDK's own code.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packTar } from "modern-tar";
import type { Bench } from "../storage/helpers.ts";

export const OCI = "application/vnd.oci.image";

export const sha256 = (bytes: Uint8Array | string) => `sha256:${createHash("sha256").update(bytes).digest("hex")}`;
export const refusal = (work: Promise<unknown>) =>
  work.then(
    () => "accepted",
    (error) => `${error.code}: ${error.message}`,
  );
export const configOf = (layers: Uint8Array[], architecture = "amd64") =>
  JSON.stringify({ os: "linux", architecture, rootfs: { type: "layers", diff_ids: layers.map(sha256) } });

export class Layout {
  readonly folder: string;
  readonly #bench: Bench;

  constructor(bench: Bench) {
    this.#bench = bench;
    this.folder = bench.folder();
  }

  write(name: string, content: Uint8Array | string) {
    mkdirSync(dirname(join(this.folder, name)), { recursive: true });
    writeFileSync(join(this.folder, name), content);
  }

  path(digest: string) {
    return join(this.folder, "blobs", ...digest.split(":"));
  }

  blob(mediaType: string, content: Uint8Array | string) {
    this.write(`blobs/${sha256(content).replace(":", "/")}`, content);
    return { mediaType, digest: sha256(content), size: Buffer.byteLength(content) };
  }

  image(contents: Uint8Array[], architecture = "amd64", layerType = `${OCI}.layer.v1.tar`) {
    const config = this.blob(`${OCI}.config.v1+json`, configOf(contents, architecture));
    const layers = contents.map((content) => this.blob(layerType, content));
    return this.blob(`${OCI}.manifest.v1+json`, JSON.stringify({ schemaVersion: 2, config, layers }));
  }

  index(...manifests: object[]) {
    this.write("index.json", JSON.stringify({ schemaVersion: 2, manifests }));
    return this.folder;
  }

  archive(format = "gnu") {
    const path = join(this.#bench.folder(), "image.tar");
    execFileSync("tar", [`--format=${format}`, "-cf", path, "-C", this.folder, "."]);
    return path;
  }
}

export const header = (...lines: string[]) =>
  ["# /// script", ...lines.map((line) => `# ${line}`), "# ///", ""].join("\n");
export const metadata = (name: string, version: string, folder = "usr/local/lib/python3.11/site-packages") => ({
  [`${folder}/${name}-${version}.dist-info/METADATA`]: `Name: ${name}\nVersion: ${version}\n\nVersion: 0`,
});

export function fixturesOf(bench: Bench) {
  function folderOf(files: Record<string, string | Uint8Array>) {
    const folder = bench.folder();
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), content);
    }
    return folder;
  }
  const scriptOf = (text: string, beside = {}) => join(folderOf({ "main.py": text, ...beside }), "main.py");

  /** An image whose layers have these files. */
  async function baseOf(...layers: Record<string, string>[]) {
    const tars = layers.map((files) =>
      packTar(Object.entries(files).map(([name, body]) => ({ header: { name, size: body.length }, body }))),
    );
    const layout = new Layout(bench);
    return layout.index(layout.image(await Promise.all(tars)));
  }

  return { baseOf, folderOf, scriptOf };
}
