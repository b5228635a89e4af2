import { expect } from "chai";
import { type Machine, startMachine } from "./lib/machine.ts";
import { unpackArchive } from "./lib/release.ts";

describe("a lab's server", function () {
  this.timeout(0);
  let machine: Machine;

  before(async () => {
    machine = await startMachine(unpackArchive);
  });
  after(() => machine?.stop());

  it("starts its validator at boot, without a login", async () => {
    await machine.as("ada", "/mnt/conun network start lab --closed --service --no-index --host 127.0.0.1");
    const stage = "/home/ada/lab/*/data/service-stage";
    await machine.as("ada", `rm ${stage}`);
    await machine.logOut("ada");
    await machine.reboot();
    await machine.waitFor(`grep ready ${stage}`);
    expect(await machine.as("ada", "/mnt/conun network invite student")).to.include("/invite/");
    await machine.as("ada", "/mnt/conun network stop lab");
    expect(await machine.as("ada", "pgrep 'geth|cometbft' || true")).to.equal("");
  });

  it("keeps a worker out of a home folder on NFS, with a command that works", async () => {
    await machine.as(
      "root",
      `install -d -o ldap /srv/home; systemctl start nfs-server; exportfs -o rw,no_subtree_check 127.0.0.1:/srv/home
      mount -t nfs -o vers=3,nolock 127.0.0.1:/srv/home /home/ldap`,
    );
    const join = `echo http://127.0.0.1:8600/invite/${"a".repeat(43)} | /mnt/conun-worker join --containers 2>&1 || true`;
    const refusal = await machine.as("ldap", join);
    expect(refusal).to.include("is on NFS");
    await machine.as("root", /`(sudo .*?)`/.exec(refusal)[1]);
    const init = "umask 077; echo secret >/tmp/password; /mnt/conun-worker init --password-file /tmp/password 2>&1";
    expect(await machine.as("ldap", init))
      .to.include("/var/lib/conun-1001/keystores/operator.json")
      .and.not.include("NFS");
  });
});
