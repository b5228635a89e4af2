/** The folders of an overlay. Their paths have no colon and no comma. */
interface Overlay {
  /** The topmost is the first. */
  readonly lower: readonly string[];
  readonly upper: string;
  readonly work: string;
  /** Further options of the kernel's overlay file system. */
  readonly options?: readonly string[];
}

/** A folder of the host, or an overlay of several, that a container sees. */
export interface Volume {
  readonly source: string | Overlay;
  /** Its path in the container. */
  readonly target: string;
  readonly access: "ro" | "rw";
}

/** A mount in the configuration of an OCI runtime. */
export interface OciMount {
  readonly destination: string;
  readonly type: string;
  readonly source: string;
  readonly options: readonly string[];
}

const flagsOf = ({ access }: Volume): string[] => [access, "nosuid", "nodev"];

const settingsOf = ({ lower, upper, work, options = [] }: Overlay): string[] => [
  `lowerdir=${lower.join(":")}`,
  `upperdir=${upper}`,
  `workdir=${work}`,
  ...options,
];

/** Podman's argument for a volume. */
export function volumeArgument(volume: Volume): string {
  const { source, target } = volume;
  if (typeof source === "string") return `--volume=${source}:${target}:${flagsOf(volume).join()}`;
  const options = ["type=overlay", "device=overlay", `o=${settingsOf(source).join()}`];
  const fields = ["type=volume", `dst=${target}`, ...flagsOf(volume), ...options.map((one) => `volume-opt=${one}`)];
  return `--mount=${fields.map((field) => `"${field.replaceAll('"', '""')}"`).join()}`;
}

/** Puts a volume in the place of a bind mount that Podman has configured with the same target and access. */
export function volumeMount(volume: Volume, bind: OciMount): OciMount {
  const { source } = volume;
  if (typeof source === "string") return { ...bind, source };
  return { ...bind, type: "overlay", source: "overlay", options: [...flagsOf(volume), ...settingsOf(source)] };
}
