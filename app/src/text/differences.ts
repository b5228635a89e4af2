import { texts } from "./language.ts";

/** Why the sandbox ended a task whose result would have differed from a native run, with the remedy. */
export const differenceWords = texts({
  en: {
    date: "used today's date (pass the date as input)",
    timeLimit: "depended on a time limit (limit the work by a count)",
    overflow: "overflowed a 32-bit integer (convert it to np.int64)",
    randomCount: "drew a count above 32 bits (use np.random.default_rng)",
    locale: "needed locale data (use en-US without options)",
  },
  ko: {
    date: "오늘 날짜를 사용함 (날짜를 입력으로 전달하세요)",
    timeLimit: "시간 제한에 의존함 (횟수로 제한하세요)",
    overflow: "32비트 정수 오버플로 (np.int64로 변환하세요)",
    randomCount: "32비트를 넘는 개수를 뽑음 (np.random.default_rng를 사용하세요)",
    locale: "로캘 데이터가 필요함 (옵션 없이 en-US를 사용하세요)",
  },
});
