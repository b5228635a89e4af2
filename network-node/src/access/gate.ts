import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { AWAITS_ADMISSION, abortable } from "@conun/sdk/internal";
import { DECISIONS_PATH, DIRECTORY_PATH } from "@conun/sdk/internal/pools";
import { SCHEDULER_PATH } from "@conun/sdk/internal/scheduler";
import { ACCESS_HEADER, ACCESS_REFUSALS, USAGE_PATH } from "@conun/sdk/protocol";
import { CODES } from "../gateway/calls.ts";
import { refuse, refuseStorage, sendJson } from "../gateway/http.ts";
import type { Usage } from "../gateway/usage.ts";
import { KEEPER_PATH } from "../member/keeper-key.ts";
import type { Access, Credential, Standing } from "./access.ts";
import { directoryOf } from "./directory.ts";
import { UPLOADS_PATH } from "./uploads.ts";

const INVITED = /^\/invite\/([\w-]+)(\/[^?]*)?(\?.*)?$/;
/** What describes the network. A validator that last saw it open serves these before it has caught up. */
const DESCRIBING = ["/status", "/networks.json", "/genesis.json"];
/** Points for checking a signature. */
const RECOVERY_POINTS = 100;
/** How long a report waits for the count of thread-hours. */
const COUNTING_MS = 5_000;
const SWEEP_MS = 1_000;
const CATCHES_UP = "this validator is temporarily unavailable: it catches up with the chain";
const HINT = "Ask the network's administrator for an invitation.";

/** Moves an invitation from the start of a request's path into its `authorization` header. */
export function liftInvitation(
  request: IncomingMessage,
): { readonly secret: string; readonly route: string } | undefined {
  const [, secret, route = "", query = ""] = INVITED.exec(request.url ?? "") ?? [];
  if (secret === undefined) return undefined;
  request.url = (route || "/") + query;
  request.headers.authorization = `Bearer ${secret}`;
  return { secret, route };
}

/** Everything but the files of the web app, of script engines and of a release, which are the same on every network. */
const isGuarded = ({ method }: IncomingMessage, path: string): boolean =>
  ["/rpc", "/index", ...DESCRIBING].includes(path) ||
  ["/storage/", "/access/", `${SCHEDULER_PATH}/`, KEEPER_PATH].some((prefix) => path.startsWith(prefix)) ||
  (path === "/" && method === "POST");

export const isDecision = ({ method }: IncomingMessage, path: string): boolean =>
  method === "POST" && path === DECISIONS_PATH;

/** Admits requests to a validator's public port, and ends those that lose their right while they run. */
export class Gate {
  readonly #access: Access;
  readonly #open = new Map<Duplex | ServerResponse, Credential>();
  readonly #sweeping = setInterval(() => this.#sweep(), SWEEP_MS).unref();

  constructor(access: Access) {
    this.#access = access;
  }

  /** @returns Who asks; undefined if the request has been answered. */
  async admit(
    request: IncomingMessage,
    response: ServerResponse,
    place: URL,
    usage: Usage,
  ): Promise<Standing | undefined> {
    const path = place.pathname;
    if (!isGuarded(request, path)) return {};
    const standing = await this.judge(request, response, path, usage);
    const isStorage = path.startsWith("/storage/");
    if (standing === undefined) {
      const message = this.#access.admission.isPending ? AWAITS_ADMISSION : CATCHES_UP;
      if (isStorage) refuseStorage(response, 503, { code: "STORAGE_UNREACHABLE", message });
      else refuse(response, 503, CODES.down, message);
    } else if (standing.refusal !== undefined) {
      const message = ACCESS_REFUSALS[standing.refusal];
      response.setHeader(ACCESS_HEADER, standing.refusal).setHeader("www-authenticate", "Bearer");
      if (isStorage) refuseStorage(response, 401, { code: "STORAGE_DENIED", message, hint: HINT });
      else refuse(response, 401, CODES.rejected, `${message} ${HINT}`);
    } else if (path.startsWith("/access/") && !isDecision(request, path)) await this.#report(response, place, standing);
    else return standing;
    return undefined;
  }

  /**
   * Judges a request, and watches its connection from then on. Open networks admit everybody, without quotas.
   *
   * @returns Undefined while this validator cannot tell, or its administrator has yet to decide.
   */
  async judge(request: IncomingMessage, connection: Duplex | ServerResponse, path: string, usage: Usage) {
    const access = this.#access;
    const token = /^Bearer (\S+)$/i.exec(request.headers.authorization ?? "")?.[1];
    delete request.headers.authorization;
    const credential = access.credentialOf(token, () => usage.spend(RECOVERY_POINTS));
    const first = access.standingOf(credential);
    const isNeeded = (): boolean => access.isClosed || path.startsWith("/access/");
    const mayBeStale = !access.wasRead && !first.isValidator && (isNeeded() || !DESCRIBING.includes(path));
    // An invitation may be in a block that was not read yet.
    if (mayBeStale || (first.refusal === "unknown" && isNeeded())) await access.sync().catch(() => false);
    if (mayBeStale && !access.wasRead) return undefined;
    if (this.#keepsWaiting(credential)) return undefined;
    if (!connection.closed) this.#open.set(connection, credential);
    connection.once("close", () => this.#open.delete(connection));
    const standing: Standing = isNeeded() ? access.standingOf(credential) : {};
    return standing;
  }

  stop(): void {
    clearInterval(this.#sweeping);
  }

  #keepsWaiting(credential: Credential): boolean {
    const access = this.#access;
    if (!access.admission.isPending) return false;
    const { isValidator, user } = access.standingOf(credential);
    return !isValidator && access.admission.keepsWaiting(user && credential.hash);
  }

  #sweep(): void {
    if (!this.#access.isClosed) return;
    for (const [connection, credential] of this.#open) {
      if (!connection.writableEnded && this.#access.standingOf(credential).refusal !== undefined) connection.destroy();
    }
  }

  async #report(response: ServerResponse, { pathname, searchParams }: URL, { user }: Standing): Promise<void> {
    const access = this.#access;
    response.setHeader("cache-control", "no-store");
    if (pathname === UPLOADS_PATH && user === undefined) {
      return sendJson(response, 200, JSON.stringify(access.uploads.rows(Number(searchParams.get("from")))));
    }
    if (pathname === DIRECTORY_PATH) {
      if (!(await access.sync())) return refuse(response, 503, CODES.down, CATCHES_UP);
      const directory = await directoryOf(access, searchParams.get("market") ?? undefined);
      const { host, isOpen } = access.scheduler ?? {};
      const scheduler = isOpen ? "self" : host?.url;
      return sendJson(response, 200, JSON.stringify({ ...directory, scheduler, reader: user?.name }));
    }
    if (pathname !== USAGE_PATH) return refuse(response, 404, CODES.request, "there is no such route");
    const month = searchParams.get("month");
    if (month !== null && !/^\d{4}-(0[1-9]|1[0-2])$/.test(month)) {
      return refuse(response, 400, CODES.params, "a month has the form 2027-01");
    }
    // Only a validator's request makes this validator ask the others.
    await Promise.allSettled([access.sync(), user === undefined && access.exchangeUploads()]);
    if (!access.wasRead) return refuse(response, 503, CODES.down, "this validator catches up with the chain");
    await abortable(access.time.sync(access.deployment), AbortSignal.timeout(COUNTING_MS)).catch(() => undefined);
    const users = user === undefined || user.isAdministrator ? access.ledger.state.users.values() : [user];
    const report = access.report(users, month === null ? undefined : Date.parse(month));
    sendJson(response, 200, JSON.stringify({ ...report, caller: user?.name }));
  }
}
