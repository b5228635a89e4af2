import { type Signal, useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useId } from "preact/hooks";
import type { ActName, OwnerRequest } from "../../../../worker-node/src/page/requests.ts";
import { setupWords as t } from "../../text/machine-setup.ts";
import { Field, type FieldProps } from "../../wallet/field.tsx";
import { act, doing } from "./owner.ts";

/** Far more than a wallet's backup or the seats' line has. */
const MOST_BYTES = 4_000;

/** Says that something takes its time, while it does. */
export function Busy({
  with: name,
  text = t.busy,
}: {
  readonly with: ActName;
  readonly text?: string | undefined;
}): JSX.Element | null {
  return doing.value !== name ? null : (
    <p class="busy" role="status">
      {text}
    </p>
  );
}

export interface DoProps {
  readonly label: string;
  readonly request: OwnerRequest;
  readonly kind?: "button" | "button quiet" | "plain";
  readonly busy?: string;
  readonly done?: () => void;
}

/** A button that has the worker's command do something. */
export function Do({ label, request, kind = "button", busy, done }: DoProps): JSX.Element {
  const run = async (): Promise<void> => {
    if (await act(request)) done?.();
  };
  return (
    <>
      <button type="button" class={kind} disabled={doing.value !== undefined} onClick={() => void run()}>
        {label}
      </button>
      {busy === undefined ? null : <Busy with={request.act} text={busy} />}
    </>
  );
}

export interface AskProps extends Omit<DoProps, "kind"> {
  /** Whether all is filled in. */
  readonly isReady?: boolean;
  readonly children?: ComponentChildren;
}

/** The same with fields before it. */
export function Ask({ label, request, busy, done, isReady = true, children }: AskProps): JSX.Element {
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (isReady && (await act(request))) done?.();
  };
  return (
    <form class="ask" onSubmit={(event) => void submit(event)}>
      {children}
      <button type="submit" class="button" disabled={!isReady || doing.value !== undefined}>
        {label}
      </button>
      <Busy with={request.act} text={busy} />
    </form>
  );
}

/** An act for which the owner types a password, which is forgotten once it is done. */
export function WithPassword({
  name,
  label,
  field = t.walletPassword,
  busy = t.sending,
}: {
  readonly name: "stake" | "takeOut" | "gas" | "unlock";
  readonly label: string;
  readonly field?: string;
  readonly busy?: string;
}): JSX.Element {
  const password = useSignal("");
  const forget = (): void => {
    password.value = "";
  };
  return (
    <Ask
      label={label}
      request={{ act: name, password: password.value }}
      isReady={password.value !== ""}
      busy={busy}
      done={forget}
    >
      <Typed label={field} type="password" into={password} />
    </Ask>
  );
}

export function Typed({
  into,
  ...field
}: Omit<FieldProps, "value" | "onInput"> & { readonly into: Signal<string> }): JSX.Element {
  const type = (value: string): void => {
    into.value = value;
  };
  return <Field {...field} value={into.value} onInput={type} />;
}

/** A small file, as its text. */
export function Picked({ label, into }: { readonly label: string; readonly into: Signal<string> }): JSX.Element {
  const id = useId();
  const read = async (file: File | undefined): Promise<void> => {
    into.value = ((await file?.slice(0, MOST_BYTES).text()) ?? "").replace(/\s*[\p{Cc}\ufffd]+\s*/gu, "");
  };
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input id={id} type="file" onChange={(event) => void read(event.currentTarget.files?.[0])} />
    </div>
  );
}

export function Tick({ label, into }: { readonly label: string; readonly into: Signal<boolean> }): JSX.Element {
  const change = (): void => {
    into.value = !into.value;
  };
  return (
    <label class="tick">
      <input type="checkbox" checked={into.value} onChange={change} /> {label}
    </label>
  );
}

/** One of a few, each with a line that says what it means. */
export function Choice<T extends string>({
  title,
  of: choices,
  into,
}: {
  readonly title: string;
  readonly of: readonly (readonly [value: T, name: string, meaning: string])[];
  readonly into: { value: T };
}): JSX.Element {
  const group = useId();
  const choose = (value: T): void => {
    into.value = value;
  };
  return (
    <fieldset class="one-of">
      <legend>{title}</legend>
      {choices.map(([value, name, meaning]) => (
        <label key={value}>
          <input type="radio" name={group} checked={into.value === value} onChange={() => choose(value)} />
          <span>
            <b>{name}</b>
            <span class="below">{meaning}</span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
