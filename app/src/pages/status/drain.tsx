import type { DirectoryMachine } from "@conun/sdk/internal/pools";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import type { Administration } from "../../data/administration.ts";
import { messageOf } from "../../parts/message.ts";
import { administrationWords as t } from "../../text/administration.ts";

interface DrainProps extends Pick<Administration, "decide"> {
  readonly machine: DirectoryMachine;
}

/** Drains a machine, or undoes that. Neither loses work, so it does not ask. */
export function Drain({ machine: { name, isDraining = false }, decide }: DrainProps): JSX.Element {
  const isRunning = useSignal(false);
  const failure = useSignal<unknown>(undefined);
  const toggle = async (): Promise<void> => {
    if (isRunning.value) return;
    isRunning.value = true;
    failure.value = undefined;
    await decide({ action: "drain", name, undo: isDraining }).catch((error: unknown) => {
      failure.value = error;
    });
    isRunning.value = false;
  };
  const action = isRunning.value ? t.recording : isDraining ? t.undrain : t.drain;
  return (
    <div>
      <button
        type="button"
        class="button quiet small"
        title={isDraining ? t.undrainHint : t.drainHint}
        aria-label={t.on(action, name)}
        aria-disabled={isRunning.value}
        onClick={() => void toggle()}
      >
        {action}
      </button>
      {failure.value === undefined ? null : (
        <p class="wrong" role="alert">
          {messageOf(failure.value).message}
        </p>
      )}
    </div>
  );
}
