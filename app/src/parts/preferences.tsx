import type { JSX } from "preact";
import { theme, toggleTheme } from "../browser/theme.ts";
import { common as t } from "../text/common.ts";
import { chooseLanguage, LANGUAGES, language } from "../text/language.ts";

/** Where the reader chooses a language, and light or dark. */
export function Preferences(): JSX.Element {
  return (
    <>
      <label>
        {t.language}{" "}
        <select
          value={language.value}
          onChange={(event) => chooseLanguage(event.currentTarget.value === "ko" ? "ko" : "en")}
        >
          {LANGUAGES.map(({ code, name }) => (
            <option key={code} value={code}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <button type="button" class="plain" onClick={toggleTheme}>
        {theme.value === "dark" ? t.light : t.dark}
      </button>
    </>
  );
}
