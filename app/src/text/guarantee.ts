import { texts } from "./language.ts";

/** Words for what stands behind a job's results. */
export const guaranteeWords = texts({
  en: {
    "fraud-proof": "Fraud proofs",
    votes: "Votes",
    pool: "Trust in the pool",
    poolNumber: (pool: number) => `Pool ${pool}`,
    private: "Private",
    trusted:
      "Only members of the pool run this job. A wrong result cannot be refuted on chain, and this browser cannot recompute it.",
    submitted: "This page shows results as they were submitted. For spot-checked and corrected results, run:",
    encrypted: "The program, inputs and results are encrypted. The requester gets the results with:",
  },
  ko: {
    "fraud-proof": "사기 증명",
    votes: "투표",
    pool: "풀에 대한 신뢰",
    poolNumber: (pool: number) => `풀 ${pool}`,
    private: "비공개",
    trusted:
      "풀의 구성원만 이 작업을 실행합니다. 틀린 결과를 체인에서 반박할 수 없고, 이 브라우저에서 다시 계산할 수도 없습니다.",
    submitted: "이 페이지는 제출된 그대로의 결과를 보여 줍니다. 표본 검사와 정정을 거친 결과는 다음 명령으로 받으세요:",
    encrypted: "프로그램, 입력, 결과가 암호화되어 있습니다. 작업을 올린 사람은 다음 명령으로 결과를 받습니다:",
  },
});
