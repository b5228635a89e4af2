import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { keepWhole } from "../../offline/whole.ts";
import { payWords as t } from "../../text/pay/shared.ts";

/** Has the app's files kept for a purse or till, and says whether they are and whether the browser spares its books. */
export function Kept({ ifCleared }: { readonly ifCleared: string }): JSX.Element {
  const isWhole = useSignal(false);
  const isSpared = useSignal(true);
  useEffect(() => {
    const keep = async (): Promise<void> => {
      await keepWhole();
      isWhole.value = true;
    };
    void keep();
    // Pages without encryption have no `navigator.storage`.
    void Promise.resolve(navigator.storage?.persisted?.()).then((is) => (isSpared.value = is === true));
    addEventListener("online", keep);
    return () => removeEventListener("online", keep);
  }, []);
  return (
    <>
      <p class="note">{isWhole.value ? t.opensOffline : t.needsConnection}</p>
      {isSpared.value ? null : (
        <p class="notice stale">
          {t.notSpared} {ifCleared}
        </p>
      )}
    </>
  );
}
