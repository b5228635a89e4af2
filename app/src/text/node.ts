import { texts } from "./language.ts";

/** Words about this browser as a node of a public fleet. */
export const nodeWords = texts({
  en: {
    lead: (host: string) => `This device runs public tasks for the coordinator ${host}, and is paid automatically.`,
    trust:
      "You trust the coordinator for earnings that it has not paid yet. CON has no cash-out: you can spend it on jobs of your own, but not exchange it for money.",
    terms: (share: number, held: number, days: number) =>
      `The coordinator keeps ${share}% of the pay. Of your part, ${held}% is held back for ${days} days. A wrong result forfeits everything unpaid.`,
    payout: (least: string, interval: string) => `Once ${least} CON is due, it is paid within ${interval}.`,
    payoutOfAll: (interval: string) => `What is due is paid within ${interval}, however small.`,
    outlook: (pay: string, busy: number) =>
      `In the last hour, a new thread earned about ${pay} CON, and had work ${busy}% of the time.`,
    computing: "Computing",
    connecting: "Connecting …",
    elsewhere: "Another window of this browser has taken over. This one continues when you close it.",
    keyless: "This device's key could not be loaded. Check the connection, allow site data, and reload the page.",
    away: "The coordinator is not responding. Retrying automatically.",
    busy: "The coordinator has no room for this device now. Retrying automatically.",
    invalid: "This page and the coordinator do not understand each other. Retrying; reloading the page may help.",
    upgradePage:
      "This page is older than the coordinator. Reload it. If this message stays, the site's operator must upgrade CONUN.",
    upgradeCoordinator:
      "The coordinator is older than this page, and its owner must upgrade CONUN. Retrying automatically.",
    excluded: "The coordinator has excluded this device for a wrong result. You keep what was already paid.",
    replaced: "Another device has joined with this key. Reload the page to continue here.",
    foreign: "This coordinator pays on another network, so this device does not work for it.",
    blocked: "The coordinator cannot pay at present. It still owes you what is due.",
    heldBack: "Held back",
    due: "Due",
    paid: "Paid",
    spend: "Spend on a job",
    balance: "View the balance",
    backUp: "Back up the key",
  },
  ko: {
    lead: (host: string) => `이 기기는 코디네이터 ${host}의 공개 일감을 계산하고, 보수를 자동으로 받습니다.`,
    trust:
      "아직 지급되지 않은 수익은 코디네이터를 믿고 맡기는 것입니다. CON은 현금으로 바꿀 수 없고, 내 작업을 맡기는 데 쓸 수 있습니다.",
    terms: (share: number, held: number, days: number) =>
      `코디네이터가 보수의 ${share}%를 가져갑니다. 내 몫의 ${held}%는 ${days}일 동안 보류됩니다. 틀린 결과를 내면 지급되지 않은 금액을 모두 잃습니다.`,
    payout: (least: string, interval: string) => `지급 예정 금액이 ${least} CON이 되면 ${interval} 안에 받습니다.`,
    payoutOfAll: (interval: string) => `지급 예정 금액은 아무리 적어도 ${interval} 안에 받습니다.`,
    outlook: (pay: string, busy: number) =>
      `지난 한 시간 동안 새 스레드 하나는 약 ${pay} CON을 벌었고, 그중 ${busy}%의 시간에 일감이 있었습니다.`,
    computing: "계산 중",
    connecting: "연결하는 중 …",
    elsewhere: "이 브라우저의 다른 창이 넘겨받았습니다. 그 창을 닫으면 여기서 이어집니다.",
    keyless: "이 기기의 열쇠를 불러오지 못했습니다. 연결을 확인하고 사이트 데이터를 허용한 뒤 새로 고치세요.",
    away: "코디네이터가 응답하지 않습니다. 자동으로 다시 연결합니다.",
    busy: "지금은 코디네이터에 자리가 없습니다. 자동으로 다시 연결합니다.",
    invalid: "이 페이지와 코디네이터의 통신이 맞지 않아 다시 시도합니다. 새로 고치면 해결될 수 있습니다.",
    upgradePage:
      "이 페이지가 코디네이터보다 오래된 버전입니다. 새로 고치세요. 그래도 같으면 사이트 운영자가 CONUN을 업그레이드해야 합니다.",
    upgradeCoordinator:
      "코디네이터가 이 페이지보다 오래된 버전이어서, 그 소유자가 CONUN을 업그레이드해야 합니다. 자동으로 다시 연결합니다.",
    excluded: "틀린 결과 때문에 코디네이터가 이 기기를 제외했습니다. 이미 받은 금액은 그대로입니다.",
    replaced: "다른 기기가 이 열쇠로 참여했습니다. 여기서 계속하려면 새로 고치세요.",
    foreign: "이 코디네이터는 다른 네트워크에서 지급하므로, 이 기기는 그 일을 하지 않습니다.",
    blocked: "지금은 코디네이터가 지급할 수 없습니다. 지급 예정 금액은 그대로 남아 있습니다.",
    heldBack: "보류 중",
    due: "지급 예정",
    paid: "지급 완료",
    spend: "내 작업에 쓰기",
    balance: "잔액 보기",
    backUp: "열쇠 백업하기",
  },
});
