import { computed, effect, signal } from "@preact/signals";
import { remembered } from "./remembered.ts";

export type Theme = "light" | "dark";

const wish = signal<Theme | undefined>((remembered.get("theme") as Theme | undefined) ?? undefined);
const dark = globalThis.matchMedia?.("(prefers-color-scheme: dark)");
const system = signal<Theme>(dark?.matches ? "dark" : "light");
dark?.addEventListener("change", () => {
  system.value = dark.matches ? "dark" : "light";
});

/** Light or dark: what was chosen, or else what the system says. */
export const theme = computed<Theme>(() => wish.value ?? system.value);

export function toggleTheme(): void {
  wish.value = theme.value === "dark" ? "light" : "dark";
  remembered.set("theme", wish.value);
}

if (typeof document !== "undefined") {
  effect(() => {
    document.documentElement.dataset.theme = theme.value;
  });
}
