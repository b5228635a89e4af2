import { texts } from "./language.ts";

/** Words about jobs on a closed network. */
export const labJobWords = texts({
  en: {
    find: "Find by name or user",
    noJobs: "Nobody has posted a job yet. Post one with:",
    noneFound: "No job has that name or user.",
    readable: "Readable by lab members",
    private: "Private",
    partOf: (role: string, job: string) => `${role} for job ${job}`,
    related: "Checks and retries",

    succeededOf: (some: string, all: string) => `${some} of ${all} succeeded`,
    finishedOf: (some: string, all: string) => `${some} of ${all} ended, outcome unknown`,
    finishedSome: (tasks: string) => `${tasks} with an unknown outcome`,
    failedSome: (tasks: string, causes: string) => `${tasks} failed (${causes})`,
    exitCode: (code: number) => `exit code ${code}`,
    failedTasks: "Failed tasks",
    noResult: "no result",
    replay: "To see its error message, run:",

    waiting: "Tasks are waiting.",
    running: "Tasks are running.",
    open: "The program may send further tasks.",
    stopping: "The job is stopping.",
    stopped: "The job ended before all its tasks had run.",
    failed: (some: string, all: string, total: number) =>
      total === 1 ? "The task failed." : `${some} of ${all} tasks failed.`,
    finished: (all: string, total: number) => (total === 1 ? "The task has ended." : `All ${all} tasks have ended.`),
    succeeded: (all: string, total: number) => (total === 1 ? "The task succeeded." : `All ${all} tasks succeeded.`),
    checking: "Spot checks are still running, so a result may change.",
    hours: (hours: string, threads: number) =>
      `Finished tasks used ${hours} thread-hours, with ${threads} ${threads === 1 ? "thread" : "threads"} each.`,
    encrypted: "The job is private, so this page cannot tell which tasks failed.",
    unread: "Some results are not read yet, have expired, or continue from a checkpoint.",
    wasStopped: "The job was stopped, or its user's invitation has ended. No further task will run.",
    release: "Its user frees the quota that it still holds with:",
    stream: "A program sent these tasks, and gets their results. To read all logs, run:",
    fetch: "To save the results, run:",
    fetchRetry: "The tasks of a retry are numbered anew, from 0. To save its results in a new folder, run:",

    stop: "Stop job",
    stopOwn: "Stop your job?",
    stopOthers: (user: string) => `Stop this job of ${user}?`,
    stopNote: "Running tasks end, and their work is lost. Finished results are kept. Its checks and retries stop too.",
    stopStream: "The program that sends these tasks gets an error.",
    sending: "Sending …",
    retry: "Retry failed tasks",
    retryRest: "Retry unfinished tasks",
    retryTitle: (tasks: string, count: number) => `Run ${tasks} ${count === 1 ? "task" : "tasks"} again?`,
    retryNote: (tasks: string) =>
      `A new job runs these tasks, with the same program, inputs and limits: ${tasks}. It counts against your quota, and its page says how to save the results.`,
    retriedBefore: "This job has been retried before, so some of these tasks may have succeeded since.",
    sameLimits: "A task that exceeded a limit will probably do so again. To raise the limit, run this instead:",
    intoFolder: "To put the new results into the folder of the others, run this instead:",
    post: "Retry",
    cannotRetry: "A browser cannot retry this job",
    privateRetry: "Only the computer that posted it has its key. Run this there:",
    webAssemblyRetry: "WebAssembly tasks are measured on your computer first. Run this there:",
    streamRetry:
      "Only the program that sent these tasks can use their results. Run it again; Snakemake repeats only the missing steps.",
    noQuota: "Your quota does not cover this retry.",
    noQuotaHint: "Nothing was posted. Wait until other jobs end, or ask the administrator for more.",
  },
  ko: {
    find: "이름이나 사용자로 찾기",
    noJobs: "아직 올라온 작업이 없습니다. 작업을 올리려면:",
    noneFound: "그런 이름이나 사용자의 작업이 없습니다.",
    readable: "연구실 구성원이 읽을 수 있음",
    private: "비공개",
    partOf: (role: string, job: string) => `작업 ${job}의 ${role}`,
    related: "검사와 재시도",

    succeededOf: (some: string, all: string) => `${all}개 중 ${some}개 성공`,
    finishedOf: (some: string, all: string) => `${all}개 중 ${some}개 끝남, 성공 여부 모름`,
    finishedSome: (tasks: string) => `${tasks}개 성공 여부 모름`,
    failedSome: (tasks: string, causes: string) => `${tasks}개 실패 (${causes})`,
    exitCode: (code: number) => `종료 코드 ${code}`,
    failedTasks: "실패한 일감",
    noResult: "결과 없음",
    replay: "오류 메시지를 보려면:",

    waiting: "일감이 대기 중입니다.",
    running: "일감이 실행 중입니다.",
    open: "프로그램이 일감을 더 보낼 수 있습니다.",
    stopping: "작업을 중지하는 중입니다.",
    stopped: "일감을 다 실행하기 전에 작업이 끝났습니다.",
    failed: (some: string, all: string) => `일감 ${all}개 중 ${some}개가 실패했습니다.`,
    finished: (all: string) => `일감 ${all}개가 모두 끝났습니다.`,
    succeeded: (all: string) => `일감 ${all}개가 모두 성공했습니다.`,
    checking: "표본 검사가 아직 진행 중이라 결과가 바뀔 수 있습니다.",
    hours: (hours: string, threads: number) =>
      `끝난 일감은 각각 스레드 ${threads}개로 ${hours} 스레드 시간을 썼습니다.`,
    encrypted: "비공개 작업이라 어느 일감이 실패했는지 이 페이지에서는 알 수 없습니다.",
    unread: "일부 결과는 아직 읽지 못했거나, 보관 기간이 지났거나, 체크포인트에서 이어지고 있습니다.",
    wasStopped: "작업이 중지되었거나 사용자의 초대가 끝났습니다. 남은 일감은 실행되지 않습니다.",
    release: "아직 묶여 있는 할당량은 작업을 올린 사람이 다음 명령으로 돌려받습니다:",
    stream: "프로그램이 보낸 일감이며, 결과는 그 프로그램이 받습니다. 로그를 모두 보려면:",
    fetch: "결과를 저장하려면:",
    fetchRetry: "재시도의 일감은 0부터 새로 번호를 매깁니다. 결과를 새 폴더에 저장하려면:",

    stop: "작업 중지",
    stopOwn: "내 작업을 중지할까요?",
    stopOthers: (user: string) => `${user}의 작업을 중지할까요?`,
    stopNote:
      "실행 중인 일감이 끝나고, 하던 계산은 사라집니다. 이미 나온 결과는 남습니다. 검사와 재시도도 함께 중지됩니다.",
    stopStream: "일감을 보내는 프로그램은 오류를 받습니다.",
    sending: "보내는 중…",
    retry: "실패한 일감 재시도",
    retryRest: "끝내지 못한 일감 재시도",
    retryTitle: (tasks: string) => `일감 ${tasks}개를 다시 실행할까요?`,
    retryNote: (tasks: string) =>
      `새 작업이 같은 프로그램, 입력, 한도로 다음 일감을 실행합니다: ${tasks}. 내 할당량에서 차감되며, 결과를 저장하는 방법은 새 작업의 페이지에 나옵니다.`,
    retriedBefore: "이미 재시도한 적이 있는 작업이라, 이 중 일부는 그사이 성공했을 수 있습니다.",
    sameLimits: "한도를 넘은 일감은 또 넘을 가능성이 큽니다. 한도를 올리려면 대신 다음을 실행하세요:",
    intoFolder: "새 결과를 기존 결과 폴더에 넣으려면 대신 다음을 실행하세요:",
    post: "재시도",
    cannotRetry: "브라우저에서는 이 작업을 재시도할 수 없습니다",
    privateRetry: "작업을 올린 컴퓨터에만 키가 있습니다. 그 컴퓨터에서 실행하세요:",
    webAssemblyRetry: "WebAssembly 일감은 먼저 내 컴퓨터에서 측정합니다. 그 컴퓨터에서 실행하세요:",
    streamRetry:
      "일감을 보낸 프로그램만 그 결과를 쓸 수 있습니다. 프로그램을 다시 실행하세요. Snakemake는 빠진 단계만 다시 실행합니다.",
    noQuota: "할당량이 이 재시도에 모자랍니다.",
    noQuotaHint: "아무것도 올리지 않았습니다. 다른 작업이 끝나기를 기다리거나 관리자에게 할당량을 요청하세요.",
  },
});

/** Why a task was ended, by the name of its trap. */
export const failureWords = texts({
  en: {
    memoryLimit: "out of memory",
    timeLimit: "time limit",
    outputLimit: "output limit",
    processLimit: "process limit",
    diskLimit: "disk limit",
    unreturnable: "files not returnable",
    outOfSteps: "step limit",
    stackOverflow: "stack overflow",
    unreachable: "aborted",
    fault: "program error",
  },
  ko: {
    memoryLimit: "메모리 부족",
    timeLimit: "시간 한도 초과",
    outputLimit: "출력 한도 초과",
    processLimit: "프로세스 한도 초과",
    diskLimit: "디스크 한도 초과",
    unreturnable: "파일 반환 불가",
    outOfSteps: "단계 한도 초과",
    stackOverflow: "스택 넘침",
    unreachable: "비정상 종료",
    fault: "프로그램 오류",
  },
});

export const runWords = texts({
  en: { running: "running", succeeded: "succeeded", failed: "failed", finished: "ended", interrupted: "interrupted" },
  ko: { running: "실행 중", succeeded: "성공", failed: "실패", finished: "끝남", interrupted: "중단됨" },
});

export const labTimelineWords = texts({
  en: {
    note: "Each bar is one run of a task. Select a bar to open the task.",
    instants: "A thin mark shows when the results of short tasks arrived, not how long they ran.",
    machine: "Machine",
    computed: "succeeded",
    released: "interrupted or repeated",
    range: (from: string, to: string, all: string) => `Machines ${from} to ${to} of ${all}`,
  },
  ko: {
    note: "막대 하나는 일감의 실행 한 번입니다. 막대를 누르면 그 일감이 열립니다.",
    instants: "가는 표시는 짧은 일감의 실행 시간이 아니라 결과가 도착한 시각을 나타냅니다.",
    machine: "컴퓨터",
    computed: "성공",
    released: "중단 또는 중복 실행",
    range: (from: string, to: string, all: string) => `컴퓨터 ${all}대 중 ${from}~${to}번째`,
  },
});
