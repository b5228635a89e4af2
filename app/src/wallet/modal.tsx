import { type ComponentType, render } from "preact";
import { Closed } from "./connection.ts";
import "./wallet.css";

export interface ModalProps<T> {
  /** Gives the answer and closes the dialog. */
  readonly answer: (value: T) => void;
  readonly close: () => void;
}

/** Id of a dialog's heading, which names it. */
export const HEADING = "dialog-heading";

/**
 * Asks the reader something in a dialog above the page.
 *
 * @throws Closed if it is closed without an answer, as when the reader leaves the page.
 */
export function ask<T>(Content: ComponentType<ModalProps<T>>): Promise<T> {
  return new Promise((resolve, reject) => {
    const dialog = document.createElement("dialog");
    dialog.className = "dialog";
    dialog.setAttribute("aria-labelledby", HEADING);
    const close = (): void => dialog.close();
    // It asks about the page below it.
    addEventListener("hashchange", close);
    dialog.addEventListener("close", () => {
      removeEventListener("hashchange", close);
      reject(new Closed());
      render(null, dialog);
      dialog.remove();
    });
    const answer = (value: T): void => {
      resolve(value);
      close();
    };
    document.body.append(dialog);
    render(<Content answer={answer} close={close} />, dialog);
    dialog.showModal();
  });
}
