import type { JSX } from "preact";
import { go } from "../../browser/place.ts";
import { meWords as t } from "../../text/me.ts";
import { Act } from "../../wallet/act.tsx";

/** For the owner of a machine, whose page calls it a wallet. */
export function FromBackup(): JSX.Element {
  const open = async (): Promise<void> => (await import("../../wallet/connected.ts")).restore();
  return (
    <div class="notice">
      <p>{t.haveBackupNote}</p>
      <Act kind="button quiet" label={t.haveBackup} run={open} done={() => go("/me", {}, true)} />
    </div>
  );
}
