// The container runtime without root, under systemd and cgroup v2.
import { expect } from "chai";
import { type Machine, startMachine } from "./lib/machine.ts";
import { driver, resultsOf, writeRuntime } from "./lib/runtime.ts";

const MIB = 2 ** 20;
/** This account has no subordinate ids. */
const USER = "ldap";
const SLICE = "/sys/fs/cgroup/user.slice/user-1001.slice/user@1001.service/conun.slice";
const SAVED = "cat /home/ldap/containers/checkpoints/*/row";
/** Succeeds in a container that crun has started without Podman. */
const IS_DIRECT = "case $(cat /proc/mounts) in *upperdir=bundle/*) ;; *) false ;; esac";

describe("rootless containers on stock Debian", function () {
  this.timeout(0);
  let machine: Machine;

  before(async () => {
    machine = await startMachine(writeRuntime);
  });
  after(() => machine?.stop());

  it("run at the lowest priority, and a logout leaves a checkpoint and no result", async () => {
    const task = `trap 'rm /checkpoint/row; exit 0' TERM; [ ! -e /checkpoint/row ] || echo 1
      cat /checkpoint/row || { echo 2 >/checkpoint/row; sleep 3000; }
      dd if=/dev/zero of=/dev/null bs=40M count=1 status=none; sleep 2`;
    const service = "systemd-run --user -p KillMode=mixed -p TimeoutStopSec=900 -p StandardOutput=file:$HOME/printed";
    await machine.as(USER, `${service} ${driver("shell", task)}`);
    await machine.waitFor(SAVED);
    expect(await machine.as(USER, `cat ${SLICE}/cpu.weight ${SLICE}/*/libpod-*/cpu.max`)).to.equal("1\n100000 100000");
    expect(await machine.as("root", "ps -eww -o args | grep -c 'CONUN_[S]EED' || true")).to.equal("0");
    await machine.logOut(USER);
    await machine.waitFor("[ ! -e /run/user/1001 ]");
    expect(await machine.as("root", "cat /home/ldap/printed")).to.not.include('"output"');
    expect(await machine.as("root", SAVED)).to.equal("2");

    const [result] = resultsOf(await machine.as(USER, driver("shell", task)));
    expect(result).to.include({ code: 0, output: "1\n2\n", log: "" });
    expect(result.peakMemoryBytes).to.be.within(40 * MIB, 50 * MIB);
    expect(result.cpuSeconds).to.be.above(0);
  });

  it("start without Podman, isolated and limited, and leave nothing behind", async () => {
    const folders = "/ /etc /dev /sys/fs/cgroup /tmp /dev/shm";
    const tasks = [
      `for folder in ${folders}; do (: >$folder/x) && echo $folder; done; sleep 3000 & ${IS_DIRECT}`,
      "echo /proc/[0-9]* /tmp/* /dev/shm/*; cat /proc/self/status",
      "dd if=/dev/zero of=/dev/null bs=300M count=1; exit 0",
    ];
    const [first, second, large] = resultsOf(await machine.as(USER, driver("shell", ...tasks)));
    expect(first).to.include({ code: 0, output: "/tmp\n/dev/shm\n" });
    expect(second.output.split("\n")).to.include.members([
      "/proc/1 /tmp/* /dev/shm/*",
      "CapBnd:\t0000000000000000",
      "NoNewPrivs:\t1",
      "Seccomp:\t2",
    ]);
    expect(large.output).to.include("memory limit");
    expect(await machine.as(USER, "ls containers/work")).to.equal("");
    await machine.waitFor(`! ls -d ${SLICE}/*.scope`);
  });

  it("share the worker's threads while there are more tasks than those", async () => {
    const quotasAre = (text) =>
      machine.waitFor(`[ "$(cut -d' ' -f1 ${SLICE}/*/libpod-*/cpu.max | xargs)" = "${text}" ]`);
    const tasks = [3002, 3003].map((seconds) => `sleep ${seconds}; ${IS_DIRECT}`);
    const running = machine.as(USER, `AT_ONCE=1 ${driver("shell", ...tasks)}`);
    await machine.waitFor("pgrep -fx 'sleep 3002' && pgrep -fx 'sleep 3003'");
    await quotasAre("50000 50000");
    await machine.as("root", "pkill -fx 'sleep 3002'");
    await quotasAre("100000");
    await machine.as("root", "pkill -fx 'sleep 3003'");
    expect(resultsOf(await running).map(({ code }) => code)).to.deep.equal([0, 0]);
  });

  it("end when their worker is killed", async () => {
    await machine.as(USER, `systemd-run --user --unit=killed ${driver("shell", `${IS_DIRECT} && sleep 3001`)}`);
    await machine.waitFor("pgrep -fx 'sleep 3001'");
    await machine.as(USER, "systemctl --user kill --signal=KILL killed");
    await machine.waitFor(`! ls -d ${SLICE}/*.scope`);
  });

  it("get no more memory than a slice above their worker has", async () => {
    const limited = `systemctl --user set-property --runtime small.slice MemoryMax=900M
      systemd-run --user --quiet --scope --slice=small.slice ${driver("memory")}`;
    expect(await machine.as(USER, limited)).to.equal(`${900 * MIB}`);
  });

  it("still run after a restart of a service with private temporary folders", async () => {
    const service = "systemd-run -q --wait --pipe -p User=ada -p WorkingDirectory=/home/ada -p PrivateTmp=yes";
    await machine.as("ada", "true");
    await machine.as("root", `${service} ${driver("shell")}`);
    const [check] = resultsOf(await machine.as("root", `${service} ${driver()}`));
    expect(check.ok, check.cause).to.equal(true);
    expect(check.detail).to.not.include("slowly");
  });

  it("can read an NFS share, and notice that it is not mounted", async () => {
    const check = async () => resultsOf(await machine.as(USER, driver("share")))[0];
    await machine.as("root", "mkdir /srv/data /srv/share; echo ACGT >/srv/data/ref; systemctl start nfs-server");
    expect((await check()).cause).to.include("is empty");
    await machine.as(
      "root",
      `exportfs -o rw,no_subtree_check 127.0.0.1:/srv/data
      mount -t nfs -o vers=3,nolock 127.0.0.1:/srv/data /srv/share`,
    );
    expect(await check()).to.include({ ok: true });
    const task = `cat /mnt/share/ref && ! (: >/mnt/share/new) && ${IS_DIRECT}`;
    const [result] = resultsOf(await machine.as(USER, driver("mounting", task)));
    expect(result, result.log).to.include({ code: 0, output: "ACGT\n" });
  });

  it("are reused for Python, and a task that handles a signal runs again", async () => {
    const handling = `signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
if not os.listdir("/checkpoint"): open("/checkpoint/row", "w").close(); time.sleep(3000)
print(1)
print(2)`;
    const tasks = [
      'x = b"x" * 100 * 2**20; open("file", "w").write("content"); time.sleep(2)',
      "time.sleep(2)",
      handling,
    ];
    const [printed] = await Promise.all([
      machine.as(USER, driver("python", ...tasks)),
      machine.waitFor(SAVED).then(() => machine.as(USER, "systemctl --user kill 'conun-task-*.scope'")),
    ]);
    const [large, small, signalled] = resultsOf(printed);
    expect(signalled).to.include({ code: 0, output: "1\n2\n" });
    expect(large.output).to.include("content");
    expect(small).to.include({ code: 0, output: "", log: large.log });
    expect(signalled.log).to.not.equal(small.log);
    expect(large.peakMemoryBytes).to.be.within(100 * MIB, 150 * MIB);
    expect(small.peakMemoryBytes).to.be.within(MIB, 50 * MIB);
  });
});
