import { texts } from "./language.ts";

/** Words for taking a job's results home. */
export const downloadWords = texts({
  en: {
    png: "Download the image",
    csv: "Download as one table",
    zip: "Download all files",
    packing: (done: string, all: string) => `${done} of ${all} packed`,
    stop: "Stop",
    someMissing: (n: number) =>
      n === 1 ? "1 result was unavailable and is left out." : `${n} results were unavailable and are left out.`,
    noPieces: "None of the results is an image that this browser can display.",
    tooLarge: (width: number, height: number) => `An image of ${width} by ${height} pixels is too large for a browser.`,
    takeAll: "“Download all files” saves each result as a separate file.",
    stored: (job: string) =>
      `This result is too large for the browser. To save it, run: conun job get ${job.slice(0, 10)}`,
    input: "input",
    result: "result",
    remark: "remark",
    missing: "no result",
    elsewhere: "does not fit in a cell: see “Download all files”",
  },
  ko: {
    png: "그림 내려받기",
    csv: "표 하나로 내려받기",
    zip: "파일 모두 내려받기",
    packing: (done: string, all: string) => `${all}개 중 ${done}개 담음`,
    stop: "멈추기",
    someMissing: (n: number) => `결과 ${n}개는 받을 수 없어 빠졌습니다.`,
    noPieces: "결과 중에 이 브라우저가 그릴 수 있는 그림이 없습니다.",
    tooLarge: (width: number, height: number) => `${width}×${height} 픽셀 그림은 브라우저가 다루기에 너무 큽니다.`,
    takeAll: "‘파일 모두 내려받기’로 결과를 하나씩 받을 수 있습니다.",
    stored: (job: string) =>
      `이 결과는 브라우저로 받기에 너무 큽니다. 저장하려면 다음을 실행하세요: conun job get ${job.slice(0, 10)}`,
    input: "입력",
    result: "결과",
    remark: "비고",
    missing: "결과 없음",
    elsewhere: "칸에 담을 수 없음: ‘파일 모두 내려받기’를 이용하세요",
  },
});
