import type { TableProblem } from "@conun/sdk/internal";
import { PROVABLE_STEPS } from "@conun/sdk/protocol";
import type { JSX } from "preact";
import { bytes, shortNumber } from "../../core/format.ts";
import { MOST_DATA_BYTES, MOST_INPUT_BYTES } from "../../core/new-limits.ts";
import type { SettingCause } from "../../core/new-options.ts";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import { tableWords } from "../../text/table.ts";
import { uploadWords } from "../../text/upload.ts";
import type { Problem } from "./messages.ts";

export const LANGUAGES = { javascript: "JavaScript", python: "Python", ruby: "Ruby" } as const;

interface Words {
  readonly message: string;
  readonly hint?: string;
  /** What the SDK says of it, for those who want to know. */
  readonly details?: string;
}

const size = (value: number): string => bytes(value, language.value);

function sdkWords({ code, message, hint }: Extract<Problem, { problem: "sdk" }>): Words {
  const details = `${message} ${hint}`;
  if (code === "PROGRAM_REFUSED") return { message: t.refused, details };
  if (code === "SCRIPT_INVALID") return { message: t.invalid, details: message };
  if (code === "CHAIN_UNAVAILABLE") return { message: common.unreachable, hint: common.unreachableHint };
  if (code === "TASK_TOO_LONG") {
    return { message: t.endless(shortNumber(PROVABLE_STEPS, language.value)), hint: t.endlessHint };
  }
  if (code === "BUDGET_TOO_SMALL") return { message: t.budgetTooSmall };
  if (code === "STORAGE_DENIED") return { message: t.storage, hint: t.storageDenied, details };
  return { message: code.startsWith("STORAGE") ? t.storage : t.cannot, details };
}

function settingAdvice(why: SettingCause): Omit<Words, "message"> {
  if ("conflict" in why) return { details: why.conflict };
  if (why.range === undefined) return { hint: why.kind === "amount" ? t.enterAmount : t.enterWhole };
  const { min, max } = why.range;
  return { hint: (why.kind === "integer" ? t.enterWholeIn : t.enterNumberIn)(String(min), String(max)) };
}

function tableProblem(table: TableProblem): Words {
  switch (table.kind) {
    case "empty":
      return { message: t.noTasks };
    case "noNames":
    case "numbers":
      return { message: tableWords.noNames(table.line), hint: tableWords.noNamesHint };
    case "unclearHeader":
      return { message: tableWords.unclearHeader(table.line), hint: tableWords.unclearHeaderHint(table.line) };
    case "unclearRow":
      return { message: tableWords.unclearRow(table.line), hint: tableWords.unclearRowHint };
    case "nameless":
      return { message: tableWords.nameless, hint: tableWords.namelessHint };
    case "sameNames":
      return { message: tableWords.sameNames(table.line, table.name), hint: tableWords.sameNamesHint };
    case "quotes":
      return { message: tableWords.quotes(table.line), hint: tableWords.quotesHint };
    case "wide":
      return {
        message: tableWords.wide(table.line, table.cells, table.columns),
        hint: table.doubt === undefined ? tableWords.wideHint : tableWords.doubt(table.doubt),
      };
  }
}

/** What is wrong, and what to do about it. @param name The program's name. */
function wordsOf(problem: Problem, name: string): Words {
  switch (problem.problem) {
    case "engine":
      return { message: t.noEngine(LANGUAGES[problem.language]), hint: t.noEngineHint(name) };
    case "setting":
      return { message: t.wrongSetting(t[problem.setting]), ...settingAdvice(problem.why) };
    case "inputTooLarge":
      return { message: t.inputTooLarge(problem.path, size(MOST_INPUT_BYTES)) };
    case "dataTooLarge":
    case "codeTooLarge":
      return { message: t[problem.problem](size(MOST_DATA_BYTES)) };
    case "noText":
      return { message: t.noText, hint: t.noTextHint };
    case "noRoom":
    case "noTasks":
      return { message: t[problem.problem] };
    case "secrets":
      return { message: uploadWords.secrets, hint: uploadWords.secretsHint };
    case "table":
      return tableProblem(problem.table);
    case "sdk":
      return sdkWords(problem);
  }
}

export interface ProblemProps {
  readonly of: Problem;
  readonly name: string;
  /** What happened to the money, where some was to be spent. */
  readonly money?: string;
  readonly retry?: () => void;
}

/** Why something cannot be tried or posted, in plain words. */
export function ProblemNote({ of, name, money, retry }: ProblemProps): JSX.Element {
  if (of.problem === "noTasks") return <p class="note">{t.noTasks}</p>;
  const { message, hint, details } = wordsOf(of, name);
  return (
    <div class="notice trouble" role="alert">
      <p>
        <strong>{message}</strong> {hint} {money}
      </p>
      {details === undefined ? null : <p class="details">{details}</p>}
      {retry !== undefined && of.problem === "sdk" ? (
        <button type="button" class="button quiet small" onClick={retry}>
          {common.retry}
        </button>
      ) : null}
    </div>
  );
}
