import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { aboutOf } from "../../core/economy/research.ts";
import { research as t } from "../../text/economy/research.ts";
import { Act } from "../../wallet/act.tsx";
import { approve } from "../../wallet/approve.tsx";
import { held, Text } from "./inputs.tsx";

/** Registers a research project; the form opens when somebody wants to. */
export function Register({ done }: { readonly done: () => void }): JSX.Element {
  const open = useSignal(false);
  const about = useSignal("");
  if (!open.value) {
    return (
      <button
        type="button"
        class="button quiet"
        onClick={() => {
          open.value = true;
        }}
      >
        {t.start}
      </button>
    );
  }
  const register = () =>
    approve(
      {
        title: t.registerTitle,
        lines: [[t.name, aboutOf(about.value).name]],
        note: t.registerNote,
        act: t.registerAct,
      },
      async ({ client }) => (await import("@conun/sdk/economy")).registerProject(client, { about: about.value.trim() }),
    );
  return (
    <div class="form">
      <Text label={t.about} rows={4} {...held(about)} />
      <Act
        label={t.registerAct}
        disabled={about.value.trim() === ""}
        run={register}
        done={() => {
          about.value = "";
          open.value = false;
          done();
        }}
      />
    </div>
  );
}
