import { texts } from "./language.ts";

const words = texts({
  en: {
    network:
      "No network was found at this address. Paste the web app's address, which starts with http. You can copy it from step 3 of the app's “Earn” page. If you already did, check your connection.",
    chain: "The network is not responding. Check your connection and try again. Nothing is lost.",
    changed: "This address now serves a different network. Ask its operator before you send any money.",
    closed: "This network is closed. In a terminal, run “conun-worker join” and enter a valid invitation.",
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
    line: "The join code is incomplete. Copy it again from the fleet coordinator; it starts with conun://",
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
      "초대받은 사람만 쓸 수 있는 네트워크입니다. 터미널에서 ‘conun-worker join’을 실행하고 유효한 초대 링크를 입력하세요.",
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
    line: "좌석 연결 코드가 온전하지 않습니다. 카운터 컴퓨터에서 다시 복사하세요. conun://으로 시작합니다.",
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
  [/^OWNER_BUSY$/, "busy"],
  [/^STEP_PAST$/, "past"],
  [/^JOIN_CODE_/, "line"],
  [/^WORKER_LOCKED$/, "locked"],
  [/^SERVICE_UNAVAILABLE$/, "service"],
  [/^SERVICE_FAILED$/, "start"],
  [/^FLEET_UNREACHABLE$/, "port"],
  [/^JOURNAL_/, "journal"],
];

/** What went wrong on the page about a machine, and what its owner does about it without a terminal. */
export const failureText = (code: string): string => words[SAID.find(([codes]) => codes.test(code))?.[1] ?? "other"];
