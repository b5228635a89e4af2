// The emulated machine is a lab's desktop. Server and user stay on this one.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { type Machine, startMachine } from "./lib/machine.ts";
import { unpackArchive, writePackage } from "./lib/release.ts";

const TASK = "[ ! -e /checkpoint/row ] || echo 1; cat /checkpoint/row || { echo 2 >/checkpoint/row; sleep 3000; }";
/** The tests' own commands load the machine, and cannot wait minutes for it to count as idle. */
const DESKTOP = `cd /etc/systemd; touch system/display-manager.service
for manager in system user; do
  mkdir -p $manager/conun-worker.service.d
  printf '[Service]\\nEnvironment=CONUN_RUN_MAX_OTHER_LOAD=1 CONUN_RUN_IDLE_MINUTES=0.1\\n' >$manager/conun-worker.service.d/test.conf
done
systemctl daemon-reload`;

const SYSTEM = { user: "root", data: "/var/lib/conun", slice: "user-$(id -u conun).slice" };
const INSTALLATIONS = {
  "the Debian package": {
    ...SYSTEM,
    fill: writePackage,
    install: "dpkg -i /mnt/conun.deb",
    worker: "conun-worker",
    remove: "dpkg --purge conun",
  },
  "the archive, with sudo": { ...SYSTEM, remove: "/mnt/conun-worker service uninstall --system" },
  "the archive, as a user": {
    user: "ada",
    data: "/home/ada/.local/share/conun",
    slice: "user-1000.slice/user@1000.service/conun.slice",
    remove: "/mnt/conun-worker service uninstall",
  },
};

for (const [name, installation] of Object.entries(INSTALLATIONS)) {
  describe(`a worker's service from ${name}`, function () {
    this.timeout(0);
    this.bail(true);
    const {
      user,
      data,
      slice,
      remove,
      fill = unpackArchive,
      install = "",
      worker = "/mnt/conun-worker",
    } = installation;
    let lab: Lab;
    let machine: Machine;
    let job: ReturnType<Lab["server"]["start"]>;
    const path = (...parts) => join(lab.server.folder, ...parts);
    const connect = () => machine.forward(new URL(lab.url).port);
    const logged = (text) =>
      machine.waitFor(`grep -m 1 '${text}' <(timeout 900 journalctl -b -f -n all -t conun-worker)`);

    before(async () => {
      const starting = [startLab(), startMachine(fill)];
      [lab, machine] = (await Promise.allSettled(starting)).map(({ value }) => value);
      await Promise.all(starting);
      await connect();
      await machine.as("root", `${install}\n${DESKTOP}`);
    });
    after(() => Promise.all([machine?.stop(), lab?.[Symbol.asyncDispose]()]));

    it("joins with one command", async () => {
      const invitation = await lab.invite("desktops --worker --machines 1");
      const said = await machine.as(user, `echo ${invitation} | ${worker} join --containers --service 2>&1`);
      expect(said, said)
        .to.include("it starts with the system")
        .and.include("only while nobody uses")
        .and.not.include("Warning");
    });

    it("runs a container at the lowest priority, and goes on after a logout", async () => {
      await logged("published the worker.s profile");
      mkdirSync(path("inputs"));
      writeFileSync(path("inputs", "one"), "1");
      const map = `conun job map inputs --image ${await testImage(path("image"))} --memory 64 --check 0 --budget 5 --out results --yes`;
      job = lab.server.start([...map.split(" "), "--", "sh", "-c", TASK]);
      await machine.waitFor(`cat ${data}/worker/containers/checkpoints/*/row`);
      const task = await machine.waitFor("pgrep -fx 'sleep 3000'");
      const weight = `grep -q ${slice}/ /proc/${task}/cgroup; cat /sys/fs/cgroup/user.slice/${slice}/cpu.weight`;
      await machine.as("ada", "true");
      await machine.logOut("ada");
      // A user's manager stops ten seconds after the last session.
      expect(await machine.as("root", `sleep 20; ${weight}`)).to.equal("1");
    });

    it("freezes it while somebody sits at the machine", async () => {
      const frozen = `cat /sys/fs/cgroup$(cut -d: -f3 /proc/$(pgrep -fx 'sleep 3000')/cgroup)/cgroup.freeze`;
      const session = "-p User=ldap -p PAMName=runuser-l -E XDG_SESSION_TYPE=x11 -E XDG_SESSION_CLASS=user";
      await machine.as("root", `systemd-run --unit=person ${session} sleep 4000`);
      await machine.waitFor(`[ $(${frozen}) = 1 ]`);
      await machine.as("root", "loginctl terminate-user ldap");
      await machine.waitFor(`[ $(${frozen}) = 0 ]`);
    });

    it("starts at boot, also before the server can be reached, and continues from the checkpoint", async () => {
      await machine.reboot();
      await logged(".");
      await connect();
      expect(await job.ended, job.log).to.equal(0);
      expect(readFileSync(path("results", "one"), "utf8")).to.equal("1\n2\n");
    });

    it("can be removed", async () => {
      await machine.as(user, remove);
      const left =
        "find /etc/systemd /var/lib/systemd/linger /home/ada -name conun.conf -o -name conun-worker.service -o -path '*/linger/conun'";
      expect(await machine.as("root", left)).to.equal("");
    });
  });
}
