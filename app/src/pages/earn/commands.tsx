import type { JSX } from "preact";
import { Copy } from "../../parts/copy.tsx";

/** Lines to be put in somewhere else, with a button that copies them. */
export function Commands({ lines }: { readonly lines: readonly string[] }): JSX.Element {
  return (
    <div class="commands">
      <pre>{lines.join("\n")}</pre>
      <Copy text={lines.join("\n")} />
    </div>
  );
}
