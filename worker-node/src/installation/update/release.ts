import { createHash, createPublicKey, type KeyObject, verify } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { basicAuthorization, fetchWithPin, withoutCredentials } from "@conun/sdk/internal";
import { workerError } from "../../errors.ts";

const SUMS = "SHA256SUMS";
const LOCAL = ["127.0.0.1", "localhost", "[::1]"];

/** What a release has to prove. */
export interface Demands {
  /** Digest of the archive, when it is known from elsewhere. */
  readonly sha256?: string;
  /** File with the public ed25519 key of whoever makes releases, in PEM. */
  readonly signedBy?: string;
}

/** What was found of an archive's origin. */
export type Proof = "digest beside it" | "digest given" | "signature";

/** An archive with what lies beside it. */
interface Place {
  readonly name: string;
  /** The archive, on this machine. */
  archive(folder: string): Promise<string>;
  beside(name: string): Promise<Buffer>;
}

/**
 * Gets an archive of a release and checks it.
 *
 * @param source A path, or an https address; `SHA256SUMS` is looked for beside it.
 * @param folder Where a download is put.
 * @throws WorkerError RELEASE_REFUSED
 */
export async function obtainRelease(
  source: string,
  folder: string,
  { sha256, signedBy }: Demands,
  signal: AbortSignal,
): Promise<{ readonly archive: string; readonly proof: Proof }> {
  const place = /^https?:/i.test(source) ? onTheWeb(source, signal) : onThisMachine(source);
  const key = signedBy === undefined ? undefined : await publicKey(signedBy);
  const sums = sha256 === undefined || signedBy !== undefined ? await place.beside(SUMS) : undefined;
  if (sums !== undefined && key !== undefined) {
    if (!verify(null, sums, key, await place.beside(`${SUMS}.sig`))) {
      throw refused(`${SUMS}.sig is not a signature of ${SUMS} by the key in ${signedBy}.`);
    }
  }
  const wanted = [sha256?.toLowerCase(), sums && listed(String(sums), place.name)].filter((one) => one !== undefined);
  const archive = await place.archive(folder);
  const found = await digestOf(archive);
  if (wanted.some((digest) => digest !== found)) {
    throw refused(`${place.name} has the digest ${found}, not ${wanted.find((digest) => digest !== found)}.`);
  }
  if (signedBy !== undefined) return { archive, proof: "signature" };
  return { archive, proof: sha256 === undefined ? "digest beside it" : "digest given" };
}

async function publicKey(file: string): Promise<KeyObject> {
  try {
    const key = createPublicKey(await readFile(file));
    if (key.asymmetricKeyType === "ed25519") return key;
  } catch (cause) {
    throw refused(`${file} holds no public key.`, cause);
  }
  throw refused(`The key in ${file} is not an ed25519 key.`);
}

function listed(sums: string, name: string): string {
  const line = sums.split("\n").find((one) => one.trimEnd().endsWith(` ${name}`) || one.trimEnd().endsWith(`*${name}`));
  if (line === undefined) throw refused(`${SUMS} does not name ${name}.`);
  return line.slice(0, 64).toLowerCase();
}

function onThisMachine(source: string): Place {
  const path = resolve(source);
  const read = (file: string): Promise<Buffer> =>
    readFile(file).catch((cause) => {
      throw refused(`${file} cannot be read.`, cause);
    });
  return {
    name: basename(path),
    archive: async () => path,
    beside: (name) => read(join(dirname(path), name)),
  };
}

/** Credentials in the URL are sent as a header, and only to its origin. */
function onTheWeb(source: string, signal: AbortSignal): Place {
  if (!URL.canParse(source)) {
    throw refused(`${withoutCredentials(source)} is not a valid URL. Percent-encode special characters in a password.`);
  }
  const given = new URL(source);
  const url = new URL(withoutCredentials(given.href));
  const get = async (target: URL, moves = 5): Promise<Response> => {
    const address = new URL(withoutCredentials(target.href));
    requireSecure(address);
    const authorization = basicAuthorization(address.origin === url.origin ? given : target);
    const headers = authorization === undefined ? {} : { authorization };
    const response = await fetchWithPin(address.href, { headers, signal, redirect: "manual" }).catch((cause) => {
      throw refused(`${address} cannot be fetched.`, cause);
    });
    const elsewhere = response.headers.get("location");
    if (elsewhere !== null && moves > 0) return get(new URL(elsewhere, address), moves - 1);
    if (!response.ok) throw refused(`${address} answers ${response.status}.`);
    return response;
  };
  return {
    name: decodeURIComponent(basename(url.pathname)),
    archive: async (folder) => {
      const path = join(folder, "download.tar.gz");
      const { body } = await get(url);
      const bytes = Readable.fromWeb((body ?? new Blob().stream()) as never);
      await pipeline(bytes, createWriteStream(path), { signal }).catch((cause) => {
        throw refused(`The download of ${url} is incomplete.`, cause);
      });
      return path;
    },
    beside: async (name) => Buffer.from(await (await get(new URL(name, url))).arrayBuffer()),
  };
}

function requireSecure({ protocol, hostname, href }: URL): void {
  if (protocol === "https:" || LOCAL.includes(hostname)) return;
  throw refused(`${href} is not https: the program could be modified in transit.`);
}

export async function digestOf(file: string): Promise<string> {
  const hash = createHash("sha256");
  await pipeline(createReadStream(file), hash).catch((cause) => {
    throw refused(`${file} cannot be read.`, cause);
  });
  return hash.digest("hex");
}

const refused = (message: string, cause?: unknown): Error => workerError("RELEASE_REFUSED", message, { cause });
