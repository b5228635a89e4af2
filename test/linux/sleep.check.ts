// The system's service with the real logind, polkit and NetworkManager. Only the kernel's part of a suspend is replaced.
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { bundleOf } from "../../scripts/bundle/bundle.ts";
import { SESSION_SCRIPT } from "../../worker-node/src/installation/service/session.ts";
import { unitOf } from "../../worker-node/src/installation/service/systemd-unit.ts";
import { type Machine, startMachine } from "./lib/machine.ts";

const DRIVER = ["/mnt/node", "/mnt/driver.cjs"];
const MANAGER = "org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager";

/** The emulated kernel cannot sleep, so logind is told that it can. `ada` may suspend, as a local login may. */
const DESKTOP = `useradd --system --user-group --create-home --home-dir /var/lib/conun conun
mkdir -p /etc/conun /run/power; echo secret >/etc/conun/operator-password; echo mem >/run/power/state
echo deep >/run/power/mem_sleep
cd /etc/systemd; mkdir -p logind.conf.d system/systemd-{logind,suspend}.service.d
cp /mnt/conun-worker.service system
printf '[Login]\\nInhibitDelayMaxSec=100\\n' >logind.conf.d/test.conf
printf '[Service]\\nBindPaths=/run/power:/sys/power\\n' >system/systemd-logind.service.d/test.conf
printf '[Service]\\nExecStart=\\nExecStart=echo step: asleep\\n' >system/systemd-suspend.service.d/test.conf
echo 'polkit.addRule(function (action, subject) {
  if (/login1.suspend(-multiple-sessions)?$/.test(action.id) && subject.user == "ada") return polkit.Result.YES;
});' >/etc/polkit-1/rules.d/10-test.rules
systemctl daemon-reload; systemctl restart systemd-logind polkit`;

const NETWORK_MANAGER = `systemctl mask --now systemd-networkd.socket systemd-networkd
systemctl enable --now NetworkManager
nmcli connection add type ethernet con-name lan ip4 10.0.2.15/24 ipv6.method disabled
nmcli connection up lan`;

async function fill(folder) {
  const definition = { program: { command: DRIVER }, environment: {}, drainSeconds: 30 };
  copyFileSync(process.execPath, join(folder, "node"));
  writeFileSync(join(folder, "conun-worker.service"), unitOf(definition, true));
  writeFileSync(join(folder, "session"), SESSION_SCRIPT, { mode: 0o755 });
  await bundleOf("test/linux/lib/sleep-driver.ts", join(folder, "driver.cjs"));
}

describe("a desktop's sleep and priorities", function () {
  this.timeout(0);
  this.bail(true);
  let machine: Machine;

  const root = (script) => machine.as("root", script);
  const holds = (mode) => `busctl call ${MANAGER} ListInhibitors | grep -q '"CONUN" "[^"]*" "${mode}"'`;
  /** This is what GNOME's sleep timer calls. */
  const suspend = () => machine.as("ada", `busctl call ${MANAGER} Suspend b false 2>&1 && echo accepted || true`);
  const doctor = async () =>
    JSON.parse(await root(`systemd-run -q --wait --pipe -p User=conun ${DRIVER.join(" ")} doctor`))[0];
  const steps = "journalctl -b -o cat | sed -n 's/^step: //p'";

  before(async () => {
    machine = await startMachine(fill);
    await root(DESKTOP);
  });
  after(() => machine?.stop());

  it("doctor reports GNOME's timer, and that polkit refuses a service", async () => {
    const { level, detail } = await doctor();
    expect(level, detail).to.equal("warn");
    expect(detail).to.match(/^GNOME suspends this machine after (15|20) min.*cannot keep it awake \(Failed to inhibit/);
  });

  it("the system's service keeps the machine awake once it has work", async () => {
    await root("/mnt/session add; systemctl start conun-worker");
    await machine.waitFor(holds("delay"));
    await root(`! ${holds("block")} && touch /run/work`);
    await machine.waitFor(holds("block"));
    expect(await suspend()).to.match(/^Call failed/);
    expect((await doctor()).detail).to.include("keeps it awake");
  });

  it("somebody at a display can suspend it, after the worker has saved its tasks over the network", async () => {
    await root(NETWORK_MANAGER);
    const session = "-p User=ldap -p PAMName=runuser-l -E XDG_SESSION_TYPE=x11 -E XDG_SESSION_CLASS=user";
    await root(`systemd-run --unit=person ${session} sleep 4000`);
    await machine.waitFor(`! ${holds("block")}`);
    const once = ["saving within 100000 ms", "saved online", "asleep", "awake"];
    for (const count of [1, 2]) {
      expect(await suspend()).to.equal("accepted");
      await machine.waitFor(`[ $(${steps} | grep -c awake) = ${count} ] && ${holds("delay")}`);
      await machine.waitFor("nmcli -t device | grep -q ethernet:connected:");
    }
    expect((await root(steps)).split("\n")).to.deep.equal([...once, ...once]);
    expect(await root("journalctl -b -u systemd-logind")).to.not.include("timeout is reached");
    await root("loginctl terminate-user ldap");
    await machine.waitFor(holds("block"));
  });

  it("the service yields the processor to a user's program", async () => {
    const group = await root("systemctl show -P ControlGroup conun-worker");
    const spin = "while :; do :; done";
    await machine.as("ada", `sh -c '${spin}' >/dev/null 2>&1 & echo $! >pid`);
    const printed = await root(`sh -c '${spin}' >/dev/null 2>&1 & task=$!; program=$(cat /home/ada/pid)
      echo $task >/sys/fs/cgroup${group}/cgroup.procs
      ticks() { cut -d' ' -f14 /proc/$task/stat /proc/$program/stat; }
      ticks; sleep 10; ticks; kill $task $program`);
    const [taskBefore, programBefore, task, program] = printed.split("\n").map(Number);
    expect(task - taskBefore).to.be.below((program - programBefore) / 10);
  });

  it("the locks end with a killed worker, and the service's files can be removed", async () => {
    await root(`mkdir /run/systemd/system/conun-worker.service.d
      printf '[Service]\\nRestart=no\\nKillMode=process\\n' >/run/systemd/system/conun-worker.service.d/test.conf
      systemctl daemon-reload; systemctl kill --kill-whom=main --signal=KILL conun-worker`);
    await machine.waitFor(`! ${holds("block")} && ! ${holds("delay")}`);
    expect(await root("/mnt/session remove; find /etc/polkit-1 /etc/NetworkManager -name '*conun*'")).to.equal("");
  });
});
