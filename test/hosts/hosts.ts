// Hosts on one machine: network namespaces on a bridge, each behind a link with delay. All of it is made inside of the
// namespaces that `pnpm test:hosts` gives this process, and goes with them.
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { until } from "../lib/until.ts";

/** Milliseconds that a host's link adds each way, and by how many that varies: 100 ms there and back between two. */
const DELAY = "25+3";
/** A card that nobody has: what is sent to it is lost without a word. */
const NOBODY = "02:00:00:00:00:ff";

const ip = (words: string): string => execFileSync("ip", words.split(" "), { encoding: "utf8" });

/** Why there can be no hosts here; undefined where there can. */
export function whyNoHosts(): string | undefined {
  if (process.env.CONUN_TEST_APART === undefined) return "they need namespaces, which `test:hosts` makes on Linux.";
  const missing = ["ip", "vde_switch", "wirefilter"].filter((name) => spawnSync("which", [name]).status !== 0);
  if (missing.length > 0) return `install ${missing.join(", ")} (Debian: iproute2, vde-switch, vde-wirefilter).`;
  return existsSync("/dev/net/tun") ? undefined : "this system has no tap devices.";
}

export class Hosts {
  readonly count: number;
  readonly #wires: ChildProcess[] = [];

  /** This process is on the bridge, and reaches all of them whatever is cut. */
  static async open(count: number, folder: string): Promise<Hosts> {
    const hosts = new Hosts(count);
    execFileSync("mount", ["-t", "tmpfs", "none", "/run"]); // where `ip` keeps the namespaces' names
    for (const words of ["link set lo up", "link add hub type bridge", "link set hub up"]) ip(words);
    ip("address add 10.77.0.100/24 dev hub");
    for (let host = 0; host < count; host++) await hosts.#add(host, join(folder, `wire-${host}`));
    return hosts;
  }

  private constructor(count: number) {
    this.count = count;
  }

  address(host: number): string {
    return `10.77.0.${host + 1}`;
  }

  /** What to put before a command to run it on a host. */
  on(host: number): [string, ...string[]] {
    return ["ip", "netns", "exec", `host${host}`];
  }

  /** Pulls a host's plug: nothing on it has time to write anything. */
  kill(host: number): void {
    const all = ip(`netns pids host${host}`).split("\n").filter(Boolean);
    spawnSync("kill", ["-KILL", ...all]); // some end by themselves meanwhile
  }

  /** Has all be lost that goes between these hosts and the others. @returns What mends it. */
  cut(some: readonly number[]): () => void {
    const all = Array.from({ length: this.count }, (_, host) => host);
    const pairs = all.flatMap((from) => all.map((to) => [from, to] as const));
    const ways = pairs.filter(([from, to]) => some.includes(from) !== some.includes(to));
    const set = (verb: string, rest: string): void => {
      for (const [from, to] of ways) ip(`-n host${from} neighbour ${verb} ${this.address(to)} dev eth0${rest}`);
    };
    set("replace", ` lladdr ${NOBODY} nud permanent`);
    return () => set("delete", "");
  }

  close(): void {
    for (let host = 0; host < this.count; host++) this.kill(host);
    for (const wire of this.#wires) wire.kill("SIGKILL");
  }

  /** host: eth0 - link, own bridge, near tap - wirefilter - far tap, hub. Not every kernel has netem. */
  async #add(host: number, socket: string): Promise<void> {
    const [name, link, bridge, near, far] = ["host", "link", "bridge", "near", "far"].map((word) => word + host);
    ip(`netns add ${name}`);
    ip(`link add ${link} type veth peer name eth0 netns ${name}`);
    for (const words of [`address add ${this.address(host)}/24 dev eth0`, "link set eth0 up", "link set lo up"]) {
      ip(`-n ${name} ${words}`);
    }
    ip(`link add ${bridge} type bridge`);
    for (const tap of [near, far]) ip(`tuntap add ${tap} mode tap`);
    for (const words of [`${link} master ${bridge}`, `${near} master ${bridge}`, `${far} master hub`, bridge]) {
      ip(`link set ${words} up`);
    }
    mkdirSync(socket);
    // Both end with their standard input.
    const wire = (program: string, words: string) =>
      this.#wires.push(spawn(program, words.split(" "), { stdio: ["pipe", "ignore", "ignore"] }));
    wire("vde_switch", `--hub --tap ${near} --sock ${socket}`);
    await until("a switch listens", () => existsSync(join(socket, "ctl")));
    wire("wirefilter", `-v ${socket}:tap://${far} -d ${DELAY}`);
  }
}
