// An emulated desktop. It reaches no network; the tests reach it over SSH, and can forward ports of this machine to it.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mustRun, run } from "../../../scripts/lib/run.ts";
import { findProgram, isRoot } from "../../../sdk/src/node/containers/host.ts";
import { freePorts } from "../../../subgraph/node/ports.ts";
import { until } from "../../lib/until.ts";
import { debianImage, makeDisk } from "./image.ts";

const PATIENCE_SECONDS = 900;
const KERNEL_OPTIONS = [
  "root=/dev/vda rw console=ttyS0 quiet systemd.default_timeout_start_sec=900",
  // These make the emulation faster.
  "mitigations=off norandmaps nokaslr tsc=reliable init_on_alloc=0 cryptomgr.notests systemd.getty_auto=no",
].join(" ");
const TOOLS = ["qemu-system-x86_64", "mmdebstrap", "mke2fs", "ssh"];

export type Machine = Awaited<ReturnType<typeof startMachine>>;

/** @param fill Writes the folder that the machine has as /mnt. */
export async function startMachine(fill: (folder: string) => Promise<void>) {
  if (!isRoot() || process.arch !== "x64" || !TOOLS.every((name) => findProgram(name))) {
    throw new Error(`This needs root on Linux x64, and ${TOOLS.join(", ")}.`);
  }
  const image = await debianImage();
  const folder = mkdtempSync(join(tmpdir(), "conun-vm-"));
  const path = (name) => join(folder, name);
  mkdirSync(path("mnt"));
  await fill(path("mnt"));
  await mustRun("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", path("key")]);
  copyFileSync(path("key.pub"), path("mnt/key.pub"));
  await makeDisk(path("mnt"), path("disk"));
  const [port] = await freePorts(0);
  const options = [
    ["-accel", "tcg"],
    ["-cpu", "Nehalem"],
    ["-m", "3072"],
    ["-display", "none"],
    ["-serial", `file:${path("console")}`],
    ["-kernel", join(image, "vmlinuz")],
    ["-initrd", join(image, "initrd.img")],
    ["-append", KERNEL_OPTIONS],
    ["-drive", `file=${join(image, "disk")},format=raw,if=virtio,snapshot=on`],
    ["-drive", `file=${path("disk")},format=raw,if=virtio,readonly=on`],
    ["-device", "virtio-rng-pci"],
    ["-nic", `user,model=virtio-net-pci,restrict=on,hostfwd=tcp:127.0.0.1:${port}-:22`],
  ];
  const qemu = spawn("qemu-system-x86_64", options.flat(), { stdio: ["ignore", "ignore", "inherit"] });
  const exited = once(qemu, "exit");
  const settings = [
    `Port=${port}`,
    `IdentityFile=${path("key")}`,
    `UserKnownHostsFile=${path("hosts")}`,
    `ControlPath=${path("%r")}`,
    "StrictHostKeyChecking=accept-new",
    "ControlMaster=auto",
    "ControlPersist=yes",
    "ConnectTimeout=60",
    "BatchMode=yes",
    "LogLevel=error",
  ];
  const ssh = (user, ...args) =>
    run("ssh", ["-F", "none", ...settings.map((one) => `-o${one}`), `${user}@127.0.0.1`, ...args]);
  const journal = async () => (await ssh("root", "journalctl -n 60 --no-pager")).stdout;

  /** Runs a shell script as a user, who stays logged in. */
  async function as(user, script) {
    const { code, stdout, stderr } = await ssh(user, `set -e\n${script}`);
    if (code !== 0) throw new Error(`${script}\nended with ${code}:\n${stdout}${stderr}\n${await journal()}`);
    return stdout.trim();
  }

  const nextBoot = (last) =>
    until(
      "the machine boots",
      async () => {
        const { code, stdout } = await ssh("root", "[ ! -e /run/nologin ] && cat /proc/sys/kernel/random/boot_id");
        return code === 0 && stdout !== last && stdout;
      },
      { seconds: PATIENCE_SECONDS, context: () => readFileSync(path("console"), "utf8").slice(-3000) },
    );

  async function stop() {
    qemu.kill();
    await exited;
    rmSync(folder, { recursive: true, force: true });
  }

  let boot = await nextBoot("").catch((error) => stop().then(() => Promise.reject(error)));
  return {
    as,
    stop,
    logOut: (user) => ssh(user, "-O", "exit"),
    /** Makes a port on this machine's loopback one of the emulated machine, until that reboots. */
    forward: (own) => ssh("root", "-O", "forward", "-R", `${own}:127.0.0.1:${own}`),
    /** Repeats a command as root until it succeeds, and returns what it printed. */
    waitFor: (command) =>
      as("root", `until ${command}; do [ $SECONDS -lt ${PATIENCE_SECONDS} ]; sleep 5; done 2>/dev/null`),
    async reboot() {
      await ssh("root", "systemctl reboot; sleep 900");
      boot = await nextBoot(boot);
    },
  };
}
