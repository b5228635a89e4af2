import type { JSX } from "preact";
import type { Line } from "../../wallet/terms.tsx";
import "../../wallet/wallet.css";

/** Terms, line by line, where the network takes no fee of the reader. */
export function Lines({ of }: { readonly of: readonly Line[] }): JSX.Element {
  return (
    <dl class="terms">
      {of.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
