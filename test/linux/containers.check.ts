// The container runtime without root, under systemd and cgroup v2.
import { expect } from "chai";
import { type Machine, startMachine } from "./lib/machine.ts";
import { driver, resultsOf, writeRuntime } from "./lib/runtime.ts";

const MIB = 2 ** 20;
/** This account has no subordinate ids. */
const USER = "ldap";
const SLICE = "/sys/fs/cgroup/user.slice/user-1001.slice/user@1001.service/conun.slice";
const SAVED = "cat /home/ldap/containers/checkpoints/*/row";

describe("rootless containers on stock Debian", function () {
  this.timeout(0);
  let machine: Machine;

  before(async () => {
    machine = await startMachine(writeRuntime);
  });
  after(() => machine?.stop());

  it("run at the lowest priority, and a logout leaves a checkpoint and no result", async () => {
    const task = `trap 'rm /checkpoint/row; exit 0' TERM; echo 1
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

  it("still run after a restart of a service with private temporary folders", async () => {
    const service = "systemd-run -q --wait --pipe -p User=ada -p WorkingDirectory=/home/ada -p PrivateTmp=yes";
    await machine.as("ada", "true");
    await machine.as("root", `${service} ${driver("shell")}`);
    const [check] = resultsOf(await machine.as("root", `${service} ${driver()}`));
    expect(check.ok, check.cause).to.equal(true);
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
  });

  it("are reused for Python, and a task that handles a signal runs again", async () => {
    const handling = `signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
print(1)
if not os.listdir("/checkpoint"): open("/checkpoint/row", "w").close(); time.sleep(3000)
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
