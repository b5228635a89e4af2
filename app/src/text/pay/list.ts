import { texts } from "../language.ts";

/** A row of a list that somebody has paid. */
export const listWords = texts({
  en: {
    title: "A payment from a payout list",
    from: "From",
    to: "To",
    readMessage: "Read the message",
    due: (when: string) => `This payment is ready. Claim it before ${when}; after that, the payer can take it back.`,
    claimed: "It has arrived in that account.",
    gone: "This payment expired, and the payer took it back.",
    claim: "Claim",
    claimMyself: "Claim, and pay the fee myself",
    findMine: "Find my row",
    noRow: "This list has no row for your account.",
    noCode: "This is not a valid payout code. Copy the whole code.",
  },
  ko: {
    title: "명단으로 받은 지급",
    from: "보낸 계정",
    to: "받는 계정",
    readMessage: "메시지 읽기",
    due: (when: string) => `수령을 기다리고 있습니다. ${when} 전에 받으세요. 그 뒤에는 보낸 사람이 회수할 수 있습니다.`,
    claimed: "받는 계정에 입금되었습니다.",
    gone: "기한이 지나 보낸 사람이 회수했습니다.",
    claim: "받기",
    claimMyself: "수수료를 직접 내고 받기",
    findMine: "내 항목 찾기",
    noRow: "이 명단에는 내 계정의 항목이 없습니다.",
    noCode: "명단 코드가 아닙니다. 전체를 복사하세요.",
  },
});
