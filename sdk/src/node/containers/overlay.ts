/** The folders of an overlay. Their paths have no colon and no comma. */
export interface OverlayLayers {
  /** The topmost is the first. */
  readonly lower: readonly string[];
  readonly upper: string;
  readonly work: string;
}

/**
 * Podman's argument for an overlay.
 *
 * @param target Its path in the container.
 * @param options Further options of the kernel's overlay file system.
 */
export function overlayArgument(
  target: string,
  access: "ro" | "rw",
  { lower, upper, work }: OverlayLayers,
  options: readonly string[] = [],
): string {
  const settings = [`lowerdir=${lower.join(":")}`, `upperdir=${upper}`, `workdir=${work}`, ...options];
  const volume = ["type=overlay", "device=overlay", `o=${settings.join(",")}`].map((one) => `volume-opt=${one}`);
  const fields = ["type=volume", `dst=${target}`, access, "nosuid", "nodev", ...volume];
  return `--mount=${fields.map((field) => `"${field.replaceAll('"', '""')}"`).join(",")}`;
}
