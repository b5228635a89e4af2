import type { HoldReason } from "../../../worker-node/src/idle/rules.ts";
import type { RefusalReason } from "../../../worker-node/src/strategy/refusal.ts";
import { language, texts } from "./language.ts";

/** Words of the page about a worker's machine. */
export const machineWords = texts({
  en: {
    title: "This machine",
    off: "off",
    silent: "not responding",
    stopping: "stopping",
    watching: "checking others' results",
    working: "working",
    paused: "paused",
    idle: "idle",
    jobs: "Working on:",
    tasksToday: "Tasks finished today",
    tasksInAll: "Tasks finished in total",
    cores: (running: number, limit: number) => `${running}/${limit} cores`,
    week: "Earned in the last 7 days",
    weekNote:
      "All of this worker's earnings, including those not yet in the wallet. Recent payments can take a few minutes to appear.",
    after: (costs: string) => `, after ${costs}`,
    and: " and ",
    gas: "network fees",
    electricity: "electricity",
    byDay: "By day",
    byHour: "By hour of the day",
    why: "Why it is not earning more",
    waits: (needs: string, pays: string) =>
      `It is waiting for jobs that pay more than ${needs} per core-hour. The best job now pays ${pays}.`,
    gone: "The worker's page is closed. If the worker was running, it continues. To reopen the page, double-click the program, or run conun-worker page --open.",
    readOnly:
      "This view is read-only. To set up or change anything, double-click the program again, or run conun-worker page --open.",
    fleet: (free: number, all: number) => `${free}/${all} machines available`,
    fleetNote: "The earnings above, split by machine, before costs.",
    waitsForWork: "waiting for work",
    machine: "Machine",
    now: "Status",
    absentSince: (time: string) => `since ${time}`,
    admit: "Readmit after repair",
    earned: "Earned, last 7 days",
    daysAgo: (days: number) => new Intl.RelativeTimeFormat("en", { numeric: "auto" }).format(-days, "day"),
    computes: (tasks: number) => `computing ${tasks} tasks`,
  },
  ko: {
    title: "이 컴퓨터",
    off: "꺼짐",
    silent: "응답 없음",
    stopping: "멈추는 중",
    watching: "검사 중",
    working: "일하는 중",
    paused: "쉬는 중",
    idle: "지금 하는 일감 없음",
    jobs: "지금 하는 작업:",
    tasksToday: "오늘 끝낸 일감",
    tasksInAll: "지금까지 끝낸 일감",
    cores: (running: number, limit: number) => `${running}/${limit} 코어`,
    week: "지난 7일 동안 번 금액",
    weekNote:
      "지갑으로 옮겼든 아니든 받은 보수를 모두 더한 금액입니다. 방금 받은 보수는 몇 분 늦게 반영될 수 있습니다.",
    after: (costs: string) => ` (${costs} 제외)`,
    and: "와 ",
    gas: "수수료",
    electricity: "전기 요금",
    byDay: "날짜별",
    byHour: "시간대별",
    why: "더 벌지 못하는 이유",
    waits: (needs: string, pays: string) =>
      `손해를 보지 않으려고 코어 한 시간에 ${needs} 넘게 주는 작업을 기다립니다. 지금 가장 나은 작업의 보수: ${pays}.`,
    gone: "페이지가 닫혔습니다. 켜 둔 작업 프로그램은 계속 일합니다. 다시 보려면 내려받은 프로그램을 두 번 클릭하세요.",
    readOnly: "여기서는 보기만 할 수 있습니다. 설정하거나 바꾸려면 내려받은 프로그램을 다시 두 번 클릭하세요.",
    fleet: (free: number, all: number) => `컴퓨터 ${all}대 중 ${free}대가 일할 수 있음`,
    fleetNote: "위의 번 금액을 계산한 컴퓨터별로 나눈 것입니다. 비용을 빼기 전 금액입니다.",
    waitsForWork: "일감을 기다리는 중",
    machine: "컴퓨터",
    now: "지금",
    absentSince: (time: string) => `${time}부터`,
    admit: "고쳤습니다. 다시 일 주기",
    earned: "지난 7일 동안의 몫",
    daysAgo: (days: number) => new Intl.RelativeTimeFormat("ko", { numeric: "auto" }).format(-days, "day"),
    computes: (tasks: number) => `일하는 중 (일감 ${tasks}개)`,
  },
});

/** What is in the way of everything. */
const OBSTACLES = {
  "no-key": "작업자 키가 없습니다. conun-worker init으로 만드세요.",
  off: "작업 프로그램이 꺼져 있습니다. conun-worker start로 켜세요.",
  silent: "작업 프로그램이 한동안 소식이 없습니다. 껐다가 다시 켜세요.",
  "chain-error": "네트워크에 닿지 않습니다. 인터넷 연결을 확인하세요. 연결되면 저절로 이어집니다.",
  "disk-full": "이 컴퓨터의 디스크가 가득 찼습니다. 공간을 확보하되, 작업 프로그램의 상태 폴더는 지우지 마세요.",
  "fleet-file": "fleet.toml에 잘못된 곳이 있습니다. conun-worker why로 확인하세요.",
  "endpoint-logs": "연결한 노드가 기록을 빠뜨립니다. conun-worker why로 확인하고 다른 주소를 추가하세요.",
  "chain-silent": "네트워크에서 한동안 소식이 없습니다. 인터넷 연결을 확인하세요.",
  finishing: "컴퓨터를 끌 수 있도록 새 일을 맡지 않습니다.",
  stopping: "작업 프로그램이 멈추는 중입니다.",
  watching: "다른 작업자의 결과를 검사하기만 합니다.",
  "no-owner": "아직 보증금을 맡긴 소유자가 없습니다. conun-worker simulate로 예상 수입을 먼저 볼 수 있습니다.",
  "no-prices": "CON과 코인의 가격을 몰라서 손해인지 가릴 수 없습니다. 설정의 watch.coins_per_con에 적어 주세요.",
  unopened: "이미 약속한 결과의 기록이 이 컴퓨터에 없습니다. 작업 기록(worker.db)을 옮겼다면 바로 되돌려 놓으세요.",
  "new-market": "네트워크에 새 시장이 생겼습니다. 소유자가 conun-worker stake move로 보증금을 옮겨야 합니다.",
  "outdated-market": "시장이 오래되어 새 작업을 받지 않습니다. 검증자가 conun network upgrade를 실행해야 합니다.",
  "no-coins": "수수료로 낼 코인이 모자랍니다. 작업자 주소로 조금 보내세요.",
};

/** Why this machine does not compute just now. */
const HOLDS: Readonly<Record<HoldReason, string>> = {
  paused: "잠시 멈추도록 했습니다.",
  never: "계산하지 않도록 설정되어 있습니다.",
  hours: "계산하도록 정한 시간이 아닙니다.",
  unknown: "이 컴퓨터를 누가 쓰고 있는지 알 수 없습니다.",
  "in-use": "누군가 이 컴퓨터를 쓰고 있습니다.",
  "full-screen": "전체 화면 프로그램이 켜져 있습니다.",
  battery: "배터리로 작동하고 있습니다.",
  "other-load": "다른 프로그램이 프로세서를 많이 쓰고 있습니다.",
  hot: "프로세서가 뜨겁습니다.",
  "no-seat": "연결된 컴퓨터 가운데 지금 쓸 수 있는 것이 없습니다.",
  wrong: "계산을 틀리게 해서 일을 받지 않습니다. 메모리와 냉각을 점검하세요.",
};

/** Why a job is not worked on. */
const REFUSALS: Readonly<Record<RefusalReason, string>> = {
  "job-closed": "요청자가 작업을 마감했습니다.",
  "job-stopped": "네트워크 관리자가 이 작업을 중지했습니다.",
  draining: "네트워크 관리자가 이 컴퓨터에 새 일감을 주지 않도록 했습니다.",
  reserved: "더 큰 일감을 위해 자원을 비워 두고 있습니다.",
  "posting-over": "일을 맡을 수 있는 시간이 지났습니다.",
  "spec-unknown": "이 버전이 모르는 작업입니다. 프로그램을 업데이트하세요.",
  "requester-refused": "거절하기로 한 요청자입니다.",
  "requester-not-accepted": "받기로 한 요청자가 아닙니다.",
  "program-refused": "거절하기로 한 프로그램입니다.",
  "program-not-accepted": "받기로 한 프로그램이 아닙니다.",
  "no-spare-replica": "틀린 결과 하나로 모두가 보수를 잃을 수 있는 작업입니다.",
  "resolver-not-accepted": "결과를 판정하는 계약을 받아들이지 않았습니다.",
  "resolver-void": "결과를 판정하는 계약이 중지되었습니다.",
  "window-too-long": "보증금이 너무 오래 묶입니다.",
  "no-resolver-stake": "이런 작업에 배정된 보증금이 없습니다.",
  "price-rising": "아직 값이 낮습니다. 값이 오르면 맡습니다.",
  "too-cheap": "정해 둔 최저 가격보다 쌉니다.",
  "at-a-loss": "보수가 수수료와 전기 요금, 위험을 합친 것보다 적습니다.",
  "task-too-long": "일감 하나가 너무 오래 걸립니다.",
  "memory-too-large": "메모리가 너무 많이 필요합니다.",
  "output-too-large": "결과가 너무 큽니다.",
  "too-slow": "이 컴퓨터로는 제시간에 끝낼 수 없습니다.",
  "no-stake": "배정된 보증금이 없습니다.",
  "bond-too-high": "한 묶음에 필요한 보증금이 한도보다 큽니다.",
  "stake-at-risk": "정해 둔 보증금 한도에 이르렀습니다.",
  "job-on-hold": "이 작업에서 결과에 이의가 제기되어 보증금이 더 오래 묶입니다. 남은 보증금은 다른 작업에 씁니다.",
  "allotment-full": "배정된 보증금이 모두 쓰이고 있습니다.",
  "budget-short": "작업의 예산이 모자랍니다.",
  "slots-taken": "다른 작업자들이 모두 맡았습니다.",
  "others-first": "다른 작업자가 먼저입니다. 몇 초 뒤에 차례가 옵니다.",
  "set-aside": "방금 가져오지 못했거나 다른 작업자가 계산 중이라고 알렸습니다. 몇 분 안에 다시 시도합니다.",
  "owner-in-batch": "소유자가 이미 맡은 묶음입니다.",
  barred: "전에 돌려주었거나 놓친 묶음입니다.",
  "not-drawn": "추첨에 따라 다른 작업자가 먼저입니다. 곧 모두 맡을 수 있습니다.",
  "claims-stopped": "시장이 새 일을 잠시 멈추었습니다.",
  "manifest-unavailable": "작업의 설명을 가져올 수 없습니다.",
  "program-unavailable": "프로그램을 가져올 수 없습니다.",
  "inputs-unavailable": "입력을 가져올 수 없습니다.",
  "outputs-refused": "결과를 저장할 곳이 없습니다.",
  "protocol-mismatch": "이 작업의 저장 서비스와 이 작업자의 릴리스가 다릅니다. 오래된 쪽을 업그레이드하세요.",
  "keeper-not-found": "결과 보관자가 응답하지 않거나 결과를 받지 않습니다.",
  "keeper-owes": "이 작업의 보관자가 앞선 결과의 수령증을 아직 주지 않았습니다.",
  "not-a-reader": "비공개 작업이며, 이 작업자에게는 그 키가 없습니다.",
  "envelope-invalid": "비공개 작업의 키가 이 작업과 맞지 않습니다.",
  "not-in-pool": "풀의 구성원만 맡을 수 있는 작업입니다.",
  "pool-not-accepted": "accept.pools에 없는 풀의 정족수 작업입니다.",
  excluded: "이 소유자는 맡지 않도록 요청된 작업입니다.",
  "containers-off": "컨테이너 작업이며, 그 풀과 요청자를 허용하지 않았습니다.",
  "containers-unavailable": "이 컴퓨터에서는 컨테이너를 실행할 수 없습니다. conun-worker doctor로 확인하세요.",
  "not-deterministic": "결과가 매번 같지 않은 프로그램이어서 투표나 분쟁으로 검증할 수 없습니다.",
  "resources-lacking": "플랫폼이 다르거나 스레드, GPU 또는 디스크가 모자랍니다.",
  "content-wrong": "저장소의 내용이 작업과 맞지 않습니다.",
  "program-invalid": "실행할 수 없는 프로그램입니다.",
  "disk-full": "이 컴퓨터의 디스크에 일감을 실행할 공간이 부족합니다.",
  "host-failure": "이 컴퓨터에서 일감이 실패했습니다.",
  "gas-low": "수수료로 낼 코인이 모자랍니다.",
  "defence-short": "결과를 지키는 데 필요한 코인이 모자랍니다.",
  "too-much-to-defend": "모든 결과에 이의가 제기되면 제때 다시 계산할 수 없어, 보수를 받을 때까지 더 맡지 않습니다.",
  replaying: "이의에 답하려고 모든 코어가 일감을 다시 계산하고 있습니다.",
  waiting: "지금은 할 일이 충분히 쌓여 있습니다.",
  preparing: "프로그램과 입력을 준비하고 있습니다.",
  "all-done": "올라온 작업에 더 맡을 일감이 남아 있지 않습니다. 고장이 아니며, 새 작업이 올라오면 저절로 맡습니다.",
};

/** Why a machine of a fleet does not compute, beside the reasons that every machine has. */
const SEATS = {
  "not-connected": "연결되어 있지 않습니다.",
  starting: "방금 연결되었습니다.",
  "seeks-hub": "코디네이터를 찾는 중입니다.",
  "no-hub": "코디네이터에 연결되어 있지 않습니다.",
};

const KOREAN_REASONS: ReadonlyMap<string, string> = new Map(
  Object.entries({ ...OBSTACLES, ...HOLDS, ...REFUSALS, ...SEATS }),
);

/** Where the worker's own words are about one job, and say nothing without it. */
const ENGLISH_REASONS: ReadonlyMap<string, string> = new Map([
  ["all-done", "No posted job has any unclaimed tasks. Nothing is wrong: the worker takes new jobs as they arrive."],
]);

/** A reason by its code, whole with what to do; undefined where the worker's own words stand, which are English. */
export const translatedReason = (code: string): string | undefined =>
  (language.value === "ko" ? KOREAN_REASONS : ENGLISH_REASONS).get(code);
