import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Failure } from "../../../../worker-node/src/page/owner-view.ts";
import { failureText } from "../../text/machine-failures.ts";
import { setupWords as t } from "../../text/machine-setup.ts";
import { Do } from "./controls.tsx";

/** What went wrong and what to do, in the reader's language; the worker's own words are for whoever is asked for help. */
export function Failed({ of: failure }: { readonly of: Failure }): JSX.Element {
  const { code, message, hint } = failure;
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: "nearest" });
  }, [code]);
  return (
    <div class="notice trouble" role="alert" ref={box}>
      <p>{failureText(failure)}</p>
      {code === "MAY_BE_SWITCHED_OFF" ? (
        <p>
          <Do kind="button quiet" label={t.staysOn} request={{ act: "staysOn" }} />
        </p>
      ) : null}
      <details>
        <summary>{t.details}</summary>
        <p lang="en">
          {code}: {message} {hint}
        </p>
      </details>
    </div>
  );
}
