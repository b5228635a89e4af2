// Wine's folder resolves no host names, so its programs get their packages from a mirror on the loopback address.
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { craneChannel } from "./crane.ts";

const REGISTRIES = ["pypi.org", "files.pythonhosted.org", "conda.anaconda.org", "registry.npmjs.org"];

export interface PackageMirror extends Disposable {
  /** The variables that make `conun` use it. */
  readonly env: Readonly<Record<string, string>>;
  /** The paths that were requested. */
  readonly requests: readonly string[];
}

async function relay({ headers, method = "GET", url = "" }: IncomingMessage, response: ServerResponse): Promise<void> {
  if (!REGISTRIES.includes(url.split("/")[1] ?? "")) throw new Error(`${url} is in no registry.`);
  const [, ofChannel] = /^\/conda\.anaconda\.org\/conda-forge\/([\w-]+\/(?!micromamba)[\w.-]+)$/.exec(url) ?? [];
  if (ofChannel !== undefined) {
    const file = join(await craneChannel(), ofChannel);
    return void (existsSync(file) ? response.end(readFileSync(file)) : response.writeHead(404).end());
  }
  const answer = await fetch(`https:/${url}`, { method, headers: { accept: headers.accept ?? "*/*" } });
  const body = url.startsWith("/pypi.org/simple/")
    ? (await answer.text()).replaceAll("https://", `http://${headers.host}/`)
    : await answer.bytes();
  response.writeHead(answer.status, { "content-type": answer.headers.get("content-type") ?? "" }).end(body);
}

export async function startPackageMirror(): Promise<PackageMirror> {
  await craneChannel();
  const requests: string[] = [];
  const server = createServer((request, response) => {
    requests.push(String(request.url));
    relay(request, response).catch((error: unknown) => response.writeHead(502).end(String(error)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const env = {
    CONUN_PYPI_INDEX: `${url}/pypi.org/simple`,
    CONUN_NPM_REGISTRY: `${url}/registry.npmjs.org`,
    CONDA_CHANNEL_ALIAS: `${url}/conda.anaconda.org`,
  };
  return { env, requests, [Symbol.dispose]: () => void server.close() };
}
