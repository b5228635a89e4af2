import type { FetchEvent, LifeEvent, MessageEvent, WorkerScope } from "./scope.ts";

/** What the build says of itself: all files of this version, those of them that are large, and those that its page names. */
declare const VERSION: string;
declare const FILES: readonly string[];
declare const LARGE: readonly string[];
declare const NAMED: readonly string[];

const PREFIX = "conun ";
const OWN = PREFIX + VERSION;
/** The list of networks outlives versions: a start without a connection takes the last one that was seen. */
const NETWORKS = "networks.json";
const SEEN = `${PREFIX}seen`;
/** Stands beside that list once a page has asked that large files be kept, too: those of every later version then are. */
const WHOLE = "whole";
/** Milliseconds that a server may take before what is kept is shown instead. */
const PATIENCE_MS = 4_000;

const worker = globalThis as unknown as WorkerScope;
const root = new URL("./", worker.location.href);

/**
 * Keeps all pages of a version, or nothing of it; large files are kept once a page has used them. Files whose names carry
 * their hash are taken from the version before, if it has them.
 */
async function install(): Promise<void> {
  const cache = await caches.open(OWN);
  const fresh: string[] = [];
  for (const file of FILES) {
    const known = file.startsWith("assets/") ? await caches.match(new URL(file, root)) : undefined;
    if (known !== undefined) await cache.put(new URL(file, root), known);
    else if (!LARGE.includes(file)) fresh.push(file);
  }
  await cache.addAll(fresh.map((file) => new Request(new URL(file, root), { cache: "no-cache" })));
  const page = await (await cache.match(root))?.text();
  // While a server changes from one version to the next it may give the page of the other one.
  if (page === undefined || !NAMED.every((file) => page.includes(file))) {
    await caches.delete(OWN);
    throw new Error("The page is not of this version.");
  }
  if (await (await caches.open(SEEN)).match(new URL(WHOLE, root))) await keepWhole();
  // The first visit asked for it before this worker was there.
  await networks(new URL(NETWORKS, root));
}

async function forgetOthers(): Promise<void> {
  const names = await caches.keys();
  const old = names.filter((name) => name.startsWith(PREFIX) && name !== OWN && name !== SEEN);
  await Promise.all(old.map((name) => caches.delete(name)));
}

/** A closed network's refusal is passed on, so that the page can explain it. */
async function fromServer(url: URL, headers = new Headers()): Promise<Response> {
  const response = await fetch(url, { cache: "no-cache", headers, signal: AbortSignal.timeout(PATIENCE_MS) });
  if (!response.ok && !response.headers.has("conun-access")) throw new TypeError(`${url.pathname}: ${response.status}`);
  return response;
}

/** The page as the server has it now; without a connection that of this version, whose files are all there. */
const page = (): Promise<Response> =>
  fromServer(root).catch(async (error: unknown) => {
    const kept = await (await caches.open(OWN)).match(root);
    if (kept === undefined) throw error;
    return kept;
  });

async function networks(url: URL, headers?: Headers): Promise<Response> {
  const seen = await caches.open(SEEN);
  try {
    const response = await fromServer(url, headers);
    if (response.ok) await seen.put(url, response.clone());
    return response;
  } catch (error) {
    const kept = await seen.match(url);
    if (kept === undefined) throw error;
    return kept;
  }
}

async function file(url: URL): Promise<Response> {
  const cache = await caches.open(OWN);
  const kept = await cache.match(url);
  if (kept !== undefined) return kept;
  const response = await fetch(url);
  if (response.ok) await cache.put(url, response.clone());
  return response;
}

/** For a purse or a till, which has to work without a connection also in what it has never done before. */
async function keepWhole(): Promise<void> {
  await (await caches.open(SEEN)).put(new URL(WHOLE, root), new Response());
  for (const name of LARGE) {
    if (!(await file(new URL(name, root))).ok) throw new Error(`${name} is not to be had.`);
  }
}

worker.addEventListener("message", (event: MessageEvent) =>
  event.waitUntil(keepWhole().then(() => event.ports[0]?.postMessage("kept"))),
);
worker.addEventListener("install", (event: LifeEvent) => event.waitUntil(install()));
// It begins when no window shows the version before any more: two versions never mix.
worker.addEventListener("activate", (event: LifeEvent) => event.waitUntil(forgetOthers()));
worker.addEventListener("fetch", (event: FetchEvent) => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== "GET" || !url.href.startsWith(root.href)) return;
  const path = url.pathname.slice(root.pathname.length);
  if (path === "" || path === "index.html") event.respondWith(page());
  else if (path === NETWORKS) event.respondWith(networks(url, request.headers));
  else if (FILES.includes(path)) event.respondWith(file(url));
});
