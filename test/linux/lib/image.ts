// A stock Debian with systemd, cgroup v2 and Podman. It is built once, as root, from mmdebstrap's default mirror.
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { mustRun } from "../../../scripts/lib/run.ts";

const SUITE = process.env.CONUN_TEST_DEBIAN ?? "trixie";
const PACKAGES = [
  "linux-image-cloud-amd64,systemd-sysv,udev,dbus,libpam-systemd,polkitd,openssh-server,sudo,adduser,procps",
  "podman,crun,uidmap,dbus-user-session,nfs-kernel-server,netbase,libatomic1",
  "libglib2.0-bin,gnome-settings-daemon-common,gsettings-desktop-schemas,network-manager",
].join();

/** `ada` is an ordinary account, and `ldap` has no subordinate ids. */
const SETUP = `set -e
echo desktop >/etc/hostname
echo 127.0.0.1 localhost desktop >/etc/hosts
: >/etc/resolv.conf
echo /dev/vdb /mnt ext4 ro,x-systemd.device-timeout=0 >/etc/fstab
printf '[Match]\\nName=e*\\n[Network]\\nAddress=10.0.2.15/24\\nLinkLocalAddressing=no\\n' >/etc/systemd/network/lan.network
printf 'AuthorizedKeysFile /mnt/key.pub\\nStrictModes no\\n' >/etc/ssh/sshd_config.d/test.conf
useradd -m ada
useradd -m -K SUB_UID_COUNT=0 -K SUB_GID_COUNT=0 ldap
systemctl enable systemd-networkd
systemctl disable nfs-server NetworkManager
systemctl mask apt-daily.timer apt-daily-upgrade.timer`;

/** Writes a file system with a folder's content. */
export const makeDisk = (folder: string, file: string): Promise<string> =>
  mustRun("mke2fs", ["-q", "-t", "ext4", "-d", folder, file, "8G"]);

/** @returns The folder with `disk`, `vmlinuz` and `initrd.img`. */
export async function debianImage(): Promise<string> {
  const cache = process.env.CONUN_TOOLS ?? join(homedir(), ".cache", "conun-ci");
  const digest = createHash("sha256").update(PACKAGES).update(SETUP).digest("hex");
  const folder = join(cache, `debian-${SUITE}-${digest.slice(0, 12)}`);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const work = mkdtempSync(`${folder}.`);
  const root = join(work, "root");
  const options = ["--variant=apt", `--include=${PACKAGES}`, '--customize-hook=chroot "$1" sh -c "$SETUP"'];
  await mustRun("mmdebstrap", [...options, SUITE, root], { env: { SETUP } });
  for (const name of ["vmlinuz", "initrd.img"]) copyFileSync(join(root, name), join(work, name));
  await makeDisk(root, join(work, "disk"));
  rmSync(root, { recursive: true });
  renameSync(work, folder);
  return folder;
}
