import { texts } from "./language.ts";

/** How far a piece of work is, in a word or two. */
export const cellWords = texts({
  en: {
    waiting: "waiting",
    working: "running",
    shown: "open to challenge",
    done: "final",
    suspect: "suspect",
    wrong: "wrong",
    returned: "refunded",
  },
  ko: {
    waiting: "대기 중",
    working: "계산 중",
    shown: "이의 제기 기간",
    done: "확정됨",
    suspect: "의심됨",
    wrong: "틀림",
    returned: "환불됨",
  },
});
