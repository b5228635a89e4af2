import { texts } from "../language.ts";

/** Words about what unlocks for one account. */
export const mine = texts({
  en: {
    title: "Your unlock schedule",
    picture: (now: string, all: string) => `${now} of ${all} are unlocked now. The list below has the same figures.`,
    unlocked: "unlocked now",
    bought: "Bought in the sale",
    release: "Release",
    releaseTitle: (con: string) => `Release ${con} to your account`,
    amount: "Unlocked",
    releaseNote: "The CON goes to the account that owns it. Anyone can do this.",
  },
  ko: {
    title: "나에게 풀리는 CON",
    picture: (now, all) => `${all} 가운데 ${now}이 지금 풀려 있습니다. 아래 목록도 같은 내용입니다.`,
    unlocked: "지금 풀림",
    bought: "판매에서 산 CON",
    release: "받기",
    releaseTitle: (con) => `${con} 받기`,
    amount: "풀린 양",
    releaseNote: "주인의 계정으로 갑니다. 누구나 할 수 있습니다.",
  },
});
