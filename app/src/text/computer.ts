import { texts } from "./language.ts";

/** Why this browser gave no result. */
export const computerWords = texts({
  en: {
    DOES_NOT_FIT: "This task needs more memory than this browser allows.",
    DOES_NOT_FIT_HINT: "The task was cancelled without a result. A computer with more memory can run it.",
    PROGRAM_REFUSED: "This program cannot run here.",
    COMPUTER_BROKEN: "The browser stopped the computation.",
    COMPUTER_BROKEN_HINT: "No result was produced. Close some other tabs and try again.",
  },
  ko: {
    DOES_NOT_FIT: "이 일감은 브라우저가 한 페이지에 주는 것보다 많은 메모리가 필요합니다.",
    DOES_NOT_FIT_HINT: "틀린 결과를 내지 않고 계산을 그만두었습니다. 더 큰 컴퓨터에서는 할 수 있습니다.",
    PROGRAM_REFUSED: "이 프로그램은 여기에서 실행되지 않습니다.",
    COMPUTER_BROKEN: "브라우저가 계산을 끝냈습니다.",
    COMPUTER_BROKEN_HINT: "맞든 틀리든 결과가 없습니다. 다른 페이지를 닫고 다시 시도하세요.",
  },
});
