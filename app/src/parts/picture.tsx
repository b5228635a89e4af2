import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Content, Output } from "../core/outputs.ts";

/** What stands for a whole result: what it printed, or its first picture or file. */
export const faceOf = ({ printed, files }: Pick<Output, "printed" | "files">): Content | undefined =>
  printed ?? files.find(({ content }) => content.kind === "picture")?.content ?? files[0]?.content;

/**
 * A picture that a stranger's program made. It is shown by <img> alone, which runs no script and loads nothing, whatever is
 * in it.
 */
export function Picture({
  bytes,
  type,
  label,
}: {
  readonly bytes: Uint8Array;
  readonly type: string;
  readonly label: string;
}): JSX.Element {
  const address = useSignal<string | undefined>(undefined);
  useEffect(() => {
    const url = URL.createObjectURL(new Blob([bytes as Uint8Array<ArrayBuffer>], { type }));
    address.value = url;
    return () => URL.revokeObjectURL(url);
  }, [bytes, type]);
  return address.value === undefined ? <span /> : <img src={address.value} alt={label} />;
}
