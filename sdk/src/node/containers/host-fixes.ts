// The commands that make a machine fit for containers.
import { readFileSync } from "node:fs";

/** Install Podman with all that it needs without root, by the distribution's name in os-release. */
const INSTALLERS: Readonly<Record<string, string>> = {
  debian: "apt install podman crun uidmap dbus-user-session",
  fedora: "dnf install podman crun",
  suse: "zypper install podman crun",
  arch: "pacman -S podman crun",
};

const GRUB_OPTION = "systemd.unified_cgroup_hierarchy=1";
const DELEGATION = "/etc/systemd/system/user@.service.d/delegate.conf";

export const NEWER_PODMAN: string =
  "Upgrade the distribution. Or get micromamba from https://mamba.readthedocs.io, " +
  "run `sudo $(which micromamba) create -y -p /opt/podman -c conda-forge podman crun`, " +
  'and set containers.podman to "/opt/podman/bin/podman".';

/** What `podman info` says. */
export interface PodmanHost {
  readonly cgroupVersion: string;
  readonly cgroupManager: string;
  readonly cgroupControllers: readonly string[] | null;
  readonly security: { readonly rootless: boolean };
}

function osRelease(): string {
  try {
    return readFileSync("/etc/os-release", "utf8");
  } catch {
    return "";
  }
}

const familyOf = (release: string): string | undefined =>
  Object.keys(INSTALLERS).find((name) => new RegExp(`^ID(_LIKE)?=.*\\b${name}\\b`, "m").test(release));

/** @param release The text of /etc/os-release. */
export function installPodman(release: string = osRelease()): string {
  const command = INSTALLERS[familyOf(release) ?? ""];
  return command ? `Install Podman and its helpers: \`sudo ${command}\`.` : "Install Podman, crun and newuidmap.";
}

/** @param host Undefined if `podman info` fails too. */
export function fixFor(cause: string, host: PodmanHost | undefined, release: string = osRelease()): string {
  if (/unknown flag/.test(cause)) return NEWER_PODMAN;
  if (/almost full|no space left/.test(cause)) return "Free some disk space, or choose a folder on another disk.";
  if (/new[ug]idmap/.test(cause)) return installPodman(release);
  if (/user namespaces are not enabled|cannot clone/.test(cause)) {
    const settings = String.raw`user.max_user_namespaces=28633\n-kernel.unprivileged_userns_clone=1\n`;
    return `Allow user namespaces: \`printf '${settings}' | sudo tee /etc/sysctl.d/99-userns.conf && sudo sysctl --system\`.`;
  }
  if (/overlay/.test(cause))
    return "Choose a folder on a local ext4, XFS or Btrfs file system, or install fuse-overlayfs.";
  const fix = host?.security.rootless ? rootlessFix(host, familyOf(release) === "debian") : undefined;
  return (
    fix ?? "Run `podman info` as this user, and check that Podman can run a container with --memory and --pids-limit."
  );
}

function rootlessFix(host: PodmanHost, isDebian: boolean): string | undefined {
  if (host.cgroupVersion === "v1") {
    const command = isDebian
      ? `echo 'GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX ${GRUB_OPTION}"' | sudo tee -a /etc/default/grub && sudo update-grub`
      : `sudo grubby --update-kernel=ALL --args=${GRUB_OPTION}`;
    return `Without root, limits need cgroup v2. Run \`${command}\`, and restart the machine.`;
  }
  if (host.cgroupManager !== "systemd") {
    const command = `${isDebian ? "sudo apt install dbus-user-session && " : ""}sudo loginctl enable-linger ${process.getuid?.()}`;
    return `This user needs a systemd session. Run \`${command}\`, and restart the machine.`;
  }
  if (["cpu", "memory", "pids"].every((name) => host.cgroupControllers?.includes(name))) return undefined;
  const command = String.raw`printf '[Service]\nDelegate=cpu memory pids\n' | sudo install -D -m 644 /dev/stdin ${DELEGATION}`;
  return `Users may not set all limits. Run \`${command}\`, and restart the machine.`;
}
