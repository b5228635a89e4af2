import { texts } from "./language.ts";

/** Words of a job's timeline. */
export const timelineWords = texts({
  en: {
    title: "Timeline",
    note: "Each bar is a batch, from its claim to its result. Select a bar to open the batch.",
    axis: "Time since the job was posted (min:sec)",
    computed: "computed",
    running: "running",
    released: "given up or taken over",
    audit: "audit",
    takeover: "takeover",
    expired: "deadline missed",
    refuted: "proved wrong",
    finished: "outcome unknown",
    failed: "failed",
    span: (from: string, to: string) => `from ${from} to ${to}`,
    pages: "Pages of the timeline",
    range: (from: string, to: string, all: string) => `Workers ${from} to ${to} of ${all}`,
  },
  ko: {
    title: "타임라인",
    note: "막대 하나는 묶음 하나를 맡은 때부터 결과를 낸 때까지입니다. 막대를 누르면 그 묶음이 열립니다.",
    axis: "작업을 올린 뒤 지난 시간(분:초)",
    computed: "계산함",
    running: "계산 중",
    released: "돌려놓거나 넘겨줌",
    audit: "추첨 검사",
    takeover: "넘겨받음",
    expired: "기한 넘김",
    refuted: "틀렸다고 증명됨",
    finished: "성공 여부 모름",
    failed: "실패",
    span: (from: string, to: string) => `${from}부터 ${to}까지`,
    pages: "타임라인 페이지",
    range: (from: string, to: string, all: string) => `컴퓨터 ${all}대 중 ${from}~${to}번째`,
  },
});
