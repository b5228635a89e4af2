// Machines on a switch, without a way out. Each has its own network, host name, processes and /run. Unlike test/hosts, they
// have no user namespace, so that Podman runs as usual; they therefore need root.
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { globSync, readdirSync, readFileSync } from "node:fs";
import { rmdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { scriptOf } from "./command.ts";
import { Computer, type Given, SOURCES } from "./lab.ts";
import { type Program, startCommand } from "./process.ts";
import { sharedCache } from "./shared-cache.ts";
import { until } from "./until.ts";

const NAMESPACES = ["--net", "--uts", "--pid", "--mount"];
const UNSHARE = [...NAMESPACES, "--fork", "--kill-child", "--mount-proc"];

export const canMakeLan = (): boolean => spawnSync("unshare", [...UNSHARE, "ip", "link"]).status === 0;

/** New namespaces. All their processes end with the first one's standard input. */
class Namespaces {
  readonly #holder: ChildProcess;
  /** Their first process, as seen from outside. */
  readonly pid: string;

  private constructor(holder: ChildProcess) {
    this.#holder = holder;
    this.pid = execFileSync("pgrep", ["-P", String(holder.pid)], { encoding: "utf8" }).trim();
  }

  static async open(name: string): Promise<Namespaces> {
    // Bash reaps orphans while it waits for cat.
    const script = `hostname ${name}; mount -t tmpfs none /run; ip link set lo up; echo; cat; true`;
    const holder = spawn("unshare", [...UNSHARE, "bash", "-ec", script], { stdio: ["pipe", "pipe", "inherit"] });
    await once(holder.stdout, "data");
    return new Namespaces(holder);
  }

  ip(words: string): void {
    execFileSync("nsenter", ["--target", this.pid, "--net", "ip", ...words.split(" ")]);
  }

  /** A file of /proc for each of their processes. */
  read(file: string): string[] {
    const processes = `/proc/${this.pid}/root/proc`;
    return readdirSync(processes).flatMap((pid) => {
      try {
        return readFileSync(join(processes, pid, file), "utf8");
      } catch {
        return [];
      }
    });
  }

  async close(): Promise<void> {
    const own = readFileSync("/proc/self/cgroup", "utf8");
    const groups = this.read("cgroup").filter((text) => text !== own);
    const containers = new Set(groups.flatMap((text) => /:freezer:(.*libpod-\w+)/.exec(text)?.[1] ?? []));
    this.#holder.stdin?.end();
    await until("all processes have ended", async () => {
      // Under cgroup v1, a paused container ends only once it is thawed.
      for (const group of containers) {
        await writeFile(`/sys/fs/cgroup/freezer${group}/freezer.state`, "THAWED").catch(() => undefined);
      }
      return this.#holder.exitCode !== null;
    });
    const left = [...containers].flatMap((group) => globSync(`/sys/fs/cgroup/*${group}`));
    await Promise.allSettled(left.map((folder) => rmdir(folder)));
  }
}

export class Machine extends Computer {
  readonly name: string;
  readonly #hub: Namespaces;
  readonly #number: number;
  #running: Namespaces | undefined;
  #commands = 0;

  constructor(path: string, name: string, number: number, hub: Namespaces, opened: AsyncDisposableStack) {
    super(join(path, name), opened);
    this.name = name;
    this.#hub = hub;
    this.#number = number;
    opened.defer(() => this.switchOff());
  }

  async switchOn(address = `10.78.0.${this.#number}`): Promise<void> {
    const own = await Namespaces.open(this.name);
    this.#running = own;
    this.#hub.ip(`link add ${this.name} type veth peer name eth0 netns ${own.pid}`);
    this.#hub.ip(`link set ${this.name} master hub up`);
    own.ip(`link set eth0 address 02:00:00:00:00:${this.#number} up`);
    own.ip(`address add ${address}/24 dev eth0`);
  }

  /** A power cut. The cable goes first, so that the others see no connection close. */
  async switchOff(): Promise<void> {
    if (this.#running === undefined) return;
    this.#hub.ip(`link delete ${this.name}`);
    await this.#running.close();
    this.#running = undefined;
  }

  /** Whether it has a process of this name, also in a container. */
  runs(name: string): boolean {
    return this.#running?.read("comm").includes(`${name}\n`) ?? false;
  }

  /** Starts a command from the sources, or from the unpacked release in CONUN_TEST_RELEASE. */
  override start(line: string, { input, env }: Given = {}): Program {
    const [name = "", ...args] = line.split(" ");
    const { PATH, NODE_COMPILE_CACHE, CONUN_TEST_RELEASE: release } = process.env;
    const program = release
      ? [join(release, name)]
      : [process.execPath, "--conditions=conun-source", scriptOf(SOURCES[name as keyof typeof SOURCES])];
    const enter = ["--target", String(this.#running?.pid), ...NAMESPACES, "env", "--chdir", this.folder];
    return startCommand("nsenter", [...enter, ...program, ...args], {
      name: `${++this.#commands}-${args[0]}`,
      folder: this.folder,
      input,
      env: { PATH, NODE_COMPILE_CACHE, HOME: this.folder, ...sharedCache(), ...env },
    });
  }
}

/** Switches on machines of these names, at 10.78.0.10 and the following addresses, with their homes in `path`. */
export async function openLan(
  path: string,
  names: readonly string[],
  opened: AsyncDisposableStack,
): Promise<Machine[]> {
  const hub = opened.adopt(await Namespaces.open("hub"), (one) => one.close());
  hub.ip("link add hub up type bridge");
  const machines = names.map((name, index) => new Machine(path, name, 10 + index, hub, opened));
  for (const machine of machines) await machine.switchOn();
  return machines;
}
