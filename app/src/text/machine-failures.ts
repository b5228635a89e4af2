import type { Failure } from "../../../worker-node/src/page/owner-view.ts";
import { texts } from "./language.ts";

const words = texts({
  en: {
    network:
      "No network was found at this address. Paste the web app's address, which starts with http. You can copy it from step 3 of the app's “Earn” page. If you already did, check your connection.",
    chain: "The network is not responding. Check your connection and try again. Nothing is lost.",
    changed: "This address now serves a different network. Ask its operator before you send any money.",
    closed:
      "This network needs an invitation. Paste it into the first field of a new machine's page, or run “conun-worker join” in a terminal.",
    password: "The password is wrong. Check Caps Lock and the keyboard language, and try again.",
    short: "The password is too short. Use at least eight characters.",
    file: "This file is not a wallet backup. Choose the file that ends in .json.",
    exists: "This machine already has another wallet, which cannot be overwritten. Use that wallet.",
    input: "The input is not valid. Check it and try again; an address starts with 0x.",
    amount: "This is not a valid amount. Enter a number above zero, such as 10 or 2.5.",
    config: "The worker's settings cannot be read. Show the details to the person who changed them.",
    key: "This machine's key is missing, and pending results depend on it. Restore it immediately; the details say where it belongs.",
    money: "The wallet's balance is too low for this and its fees. Add funds and try again.",
    busy: "An earlier transaction is still pending. Wait a minute and try again.",
    past: "This step is already done, or is not available yet. Continue with what the page shows now.",
    line: "This is not a complete URL, invitation or join code. Copy all of it again: it starts with https:// or conun://",
    unreachable:
      "No coordinator or lab answers at this address. Check that you copied all of it, and check your connection.",
    noFleet:
      "This network offers no public fleet. Ask its operator for a coordinator's URL. Only a machine that stays on should work with its own stake, below.",
    invitation:
      "This network needs a valid invitation. Copy all of yours again. If it has expired or was revoked, ask the administrator for a new one.",
    noPlace:
      "This invitation is not for machines, or all its places are taken. Ask the administrator for an invitation for machines.",
    refused: "This machine cannot join with this address. The details say why.",
    settings: "This machine's settings or folders keep it from joining. Show the details to its administrator.",
    switchedOff:
      "If you switch this machine off or let it sleep, you can lose stake, even for right results. Join a fleet instead: it needs no stake, and you can switch off at any time. To stake anyway, confirm that the machine stays on, and then continue.",
    notApplied: "The settings are saved. The worker was started elsewhere, so restart it there to apply them.",
    setting: "A setting is not valid, so nothing was saved. The details name it.",
    locked: "A worker is already running in another window. Close that window and try again.",
    service:
      "The worker is running, but cannot start automatically on this machine. Start it on this page after each restart.",
    start: "The worker failed to start or stop. Check your connection, restart the machine, and try again.",
    port: "This machine cannot accept connections from fleet nodes. Check the cable to the router, restart the machine, and try again.",
    journal: "The worker's records cannot be used. Do not delete anything. Show the details to someone who can help.",
    other: "Something went wrong. Try again. If the problem continues, show the details to someone who can help.",
  },
  ko: {
    network:
      "이 주소에서 네트워크를 찾지 못했습니다. http로 시작하는 웹 앱의 주소를 붙여 넣으세요. 웹 앱의 ‘벌기’ 3번에서 ‘복사’를 누르면 됩니다. 이미 그렇게 했다면 인터넷 연결을 확인하세요.",
    chain: "네트워크가 응답하지 않습니다. 인터넷 연결을 확인하고 다시 시도하세요. 잃은 것은 없습니다.",
    changed: "이 주소가 전과 다른 네트워크로 이어집니다. 돈을 보내기 전에 운영자에게 물어보세요.",
    closed:
      "초대받은 사람만 쓸 수 있는 네트워크입니다. 새 컴퓨터의 페이지 첫 칸에 초대 링크를 붙여 넣거나, 터미널에서 ‘conun-worker join’을 실행하세요.",
    password: "비밀번호가 틀렸습니다. Caps Lock과 한/영 키를 확인하고 다시 입력하세요.",
    short: "비밀번호가 너무 짧습니다. 8자 이상으로 정하세요.",
    file: "지갑의 백업 파일이 아닙니다. 이름이 .json으로 끝나는 파일을 고르세요.",
    exists: "이 컴퓨터에 이미 다른 지갑이 있고, 덮어쓰지 않습니다. 그 지갑을 쓰세요.",
    input: "입력한 내용을 읽을 수 없습니다. 확인하고 다시 시도하세요. 지갑 주소는 0x로 시작합니다.",
    amount: "금액을 읽을 수 없습니다. 10이나 2.5처럼 0보다 큰 숫자를 입력하세요.",
    config: "작업 프로그램의 설정을 읽을 수 없습니다. 설정을 바꾼 분께 아래 자세한 내용을 보여 주세요.",
    key: "이 컴퓨터의 키가 사라졌는데 그 키가 필요한 결과가 남아 있습니다. 바로 되돌려 놓으세요. 위치는 자세한 내용에 있습니다.",
    money: "지갑에 금액과 수수료를 낼 돈이 모자랍니다. 조금 더 보낸 뒤 다시 시도하세요.",
    busy: "앞서 보낸 것이 아직 처리되고 있습니다. 1분 뒤에 다시 시도하세요.",
    past: "이미 끝났거나 지금 할 일이 아닙니다. 화면에 보이는 대로 계속하세요.",
    line: "온전한 주소, 초대 링크, 연결 코드가 아닙니다. 전체를 다시 복사하세요. https:// 또는 conun://으로 시작합니다.",
    unreachable:
      "이 주소에서 응답하는 코디네이터나 연구실이 없습니다. 전체를 복사했는지, 인터넷이 연결되어 있는지 확인하세요.",
    noFleet:
      "이 네트워크에는 공개 플릿이 없습니다. 운영자에게 코디네이터의 주소를 물어보세요. 아래의 내 보증금으로 일하기는 늘 켜 두는 컴퓨터에서만 하세요.",
    invitation:
      "유효한 초대 링크가 있어야 하는 네트워크입니다. 링크 전체를 다시 복사하세요. 만료되었거나 취소되었다면 관리자에게 새로 받으세요.",
    noPlace: "컴퓨터용 초대 링크가 아니거나 자리가 모두 찼습니다. 관리자에게 컴퓨터용 초대 링크를 요청하세요.",
    refused: "이 주소로는 참여할 수 없습니다. 이유는 아래 자세한 내용에 있습니다.",
    settings: "이 컴퓨터의 설정이나 폴더 때문에 참여할 수 없습니다. 아래 자세한 내용을 관리자에게 보여 주세요.",
    switchedOff:
      "이 컴퓨터를 끄거나 절전 상태로 두면 결과가 맞아도 보증금을 잃을 수 있습니다. 대신 플릿에 참여하세요. 보증금이 필요 없고 언제든 꺼도 됩니다. 그래도 보증금을 맡기려면 늘 켜 둔다고 확인한 뒤 계속하세요.",
    notApplied: "설정을 저장했습니다. 작업 프로그램을 다른 곳에서 시작했으므로, 적용하려면 그곳에서 다시 시작하세요.",
    setting: "잘못된 설정이 있어서 아무것도 저장하지 않았습니다. 어느 설정인지는 아래 자세한 내용에 있습니다.",
    locked: "다른 창에서 작업 프로그램이 돌고 있습니다. 그 창을 닫고 다시 시도하세요.",
    service:
      "지금은 켜졌지만 이 컴퓨터에서는 저절로 시작하게 할 수 없습니다. 컴퓨터를 켤 때마다 이 페이지에서 시작하세요.",
    start: "작업 프로그램이 제대로 켜지거나 꺼지지 않았습니다. 인터넷 연결을 확인하고, 컴퓨터를 다시 켠 뒤 시도하세요.",
    port: "좌석의 연결을 받을 수 없습니다. 공유기 연결을 확인하고, 컴퓨터를 다시 켠 뒤 시도하세요.",
    journal: "작업 기록을 쓸 수 없습니다. 아무것도 지우지 말고, 아래 자세한 내용을 도와줄 분께 보여 주세요.",
    other: "잘 되지 않았습니다. 다시 시도하고, 그래도 안 되면 아래 자세한 내용을 도와줄 분께 보여 주세요.",
  },
});

/** Which of them is said for an error's code. */
const SAID: readonly (readonly [RegExp, keyof typeof words])[] = [
  [/^(NETWORK_(UNKNOWN|UNREACHABLE)|DEPLOYMENT_)/, "network"],
  [/^NETWORK_(CHANGED|DISPUTED)$/, "changed"],
  [/^(CHAIN_(UNAVAILABLE|REFUSED)|TIMED_OUT)$/, "chain"],
  [/^INVITATION_REFUSED$/, "closed"],
  [/^PASSWORD_WRONG$/, "password"],
  [/^PASSWORD_EMPTY$/, "short"],
  [/^KEYSTORE_INVALID$/, "file"],
  [/^KEYSTORE_EXISTS$/, "exists"],
  [/^ARGUMENT_INVALID$/, "input"],
  [/^AMOUNT_INVALID$/, "amount"],
  [/^CONFIG_INVALID$/, "config"],
  [/^KEYSTORE_MISSING$/, "key"],
  [/^(BALANCE|GAS)_TOO_LOW$/, "money"],
  [/^MAY_BE_SWITCHED_OFF$/, "switchedOff"],
  [/^OWNER_BUSY$/, "busy"],
  [/^STEP_PAST$/, "past"],
  [/^JOIN_CODE_/, "line"],
  [/^WORKER_LOCKED$/, "locked"],
  [/^SERVICE_UNAVAILABLE$/, "service"],
  [/^SERVICE_FAILED$/, "start"],
  [/^FLEET_UNREACHABLE$/, "port"],
  [/^JOURNAL_/, "journal"],
];

/** What is said instead if a join has failed. */
const SAID_OF_JOIN: typeof SAID = [
  [/^NETWORK_UNKNOWN$/, "noFleet"],
  [/^NETWORK_UNREACHABLE$/, "unreachable"],
  [/^INVITATION_REFUSED$/, "invitation"],
  [/^QUOTA_EXCEEDED$/, "noPlace"],
  [/^USAGE$/, "refused"],
  [/^CONFIG_INVALID$/, "settings"],
];

/** The same if settings were to be saved. */
const SAID_OF_SETTINGS: typeof SAID = [
  [/^WORKER_LOCKED$/, "notApplied"],
  [/^(ARGUMENT|CONFIG)_INVALID$/, "setting"],
];

function keyOf({ act, code }: Failure): keyof typeof words {
  const said = [...(act === "join" ? SAID_OF_JOIN : []), ...(act === "settings" ? SAID_OF_SETTINGS : []), ...SAID];
  return said.find(([codes]) => codes.test(code))?.[1] ?? "other";
}

/** Whether the pasted address is that of a network on which only a worker with its own stake can earn. */
export const lacksPublicFleet = (failure: Failure): boolean => keyOf(failure) === "noFleet";

/** What went wrong on the page about a machine, and what its owner does about it without a terminal. */
export const failureText = (failure: Failure): string => words[keyOf(failure)];
