import { texts } from "./language.ts";

/** Words about the logs of container tasks. */
export const logWords = texts({
  en: {
    logs: "Logs",
    task: (task: string) => `Task ${task}`,
    unfinished: "not finished",
    interrupted: "interrupted",
    succeeded: "succeeded",
    peak: (mib: string) => `peak memory ${mib} MiB`,
    discarded: "this run does not count",
    silent: "Nothing was written to standard error.",
    gap: (size: string) => `[${size} dropped]`,
    cut: "Only the end is shown. For all of it, run",
    omitted: (runs: string) => `Runs that are not listed: ${runs}. Open a task on the job's page, or run`,
    following: "Waiting for logs. A task's standard error appears here while it runs.",
    ended: "There are no logs. No task ran, or the logs have expired.",
    private: "This job is private, so its logs are encrypted. Its requester reads them with",
    webAssembly: "Workers keep no logs of WebAssembly tasks. To see a task's standard error, run",
  },
  ko: {
    logs: "로그",
    task: (task: string) => `일감 ${task}`,
    unfinished: "끝나지 않음",
    interrupted: "중단됨",
    succeeded: "성공",
    peak: (mib: string) => `최대 메모리 ${mib} MiB`,
    discarded: "결과에 반영되지 않은 실행",
    silent: "표준 오류에 쓴 내용이 없습니다.",
    gap: (size: string) => `[${size} 생략됨]`,
    cut: "끝부분만 표시합니다. 전체를 보려면:",
    omitted: (runs: string) => `표시되지 않은 실행: ${runs}개. 작업 페이지에서 일감을 열거나 다음을 실행하세요:`,
    following: "로그를 기다리는 중입니다. 일감이 실행되는 동안 표준 오류가 여기에 표시됩니다.",
    ended: "로그가 없습니다. 실행된 일감이 없거나, 보관 기간이 지났습니다.",
    private: "비공개 작업이라 로그가 암호화되어 있습니다. 작업을 올린 사람은 다음 명령으로 읽습니다:",
    webAssembly: "WebAssembly 일감의 로그는 보관되지 않습니다. 표준 오류를 보려면:",
  },
});
