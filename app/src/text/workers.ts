import { texts } from "./language.ts";

/** Words of the page about those who compute. */
export const workersWords = texts({
  en: {
    lead: "The workers on this network, by owner. Every worker needs a stake, and loses stake for wrong results.",
    join: "Earn with your computer",
    people: "Owners",
    active: "Active in the last hour",
    deposits: "Total staked",
    earnedAll: "Total earned",

    spread: "Distribution",
    half: (few: string, all: string) =>
      few === "1" ? `Half of all earnings went to 1 of ${all}.` : `Half of all earnings went to ${few} of ${all}.`,
    notYet: "Nobody has earned anything yet.",
    deposit: "Stake",
    accepted: "Final results",
    earned: "Earned",
    refuted: "Proved wrong",
    last: "Last active",
    others: (n: string) => `${n} others`,
    share: (who: string, share: string) => `${who}: ${share}`,

    everybody: "All owners",
    owner: "Owner",
    seek: "Find an address",
    none: "No address matches your search.",
    nobody: "There are no workers yet. The first one gets all the work.",
    lost: "lost",
    never: "not yet",
    hour: "in the last hour",
    most: (n: string) => `Only ${n} of them are shown.`,
  },
  ko: {
    lead: "여기서 계산하는 사람들입니다. 누구나 먼저 보증금을 맡기고, 결과가 틀리면 잃습니다.",
    join: "내 컴퓨터로 벌기",
    people: "참여자",
    active: "최근 한 시간 안에 일함",
    deposits: "전체 보증금",
    earnedAll: "지금까지 번 돈",

    spread: "누가 얼마나 차지하는지",
    half: (few: string, all: string) => `${all}명 중 ${few}명이 전체 수입의 절반을 벌었습니다.`,
    notYet: "아직 돈을 번 사람이 없습니다.",
    deposit: "보증금",
    accepted: "확정된 결과",
    earned: "번 돈",
    refuted: "오류 증명됨",
    last: "마지막 일",
    others: (n: string) => `그 밖의 ${n}명`,
    share: (who: string, share: string) => `${who}: ${share}`,

    everybody: "모두 보기",
    owner: "참여자",
    seek: "주소로 찾기",
    none: "이 글자가 들어간 주소가 없습니다.",
    nobody: "아직 계산하는 사람이 없습니다. 첫 참여자가 모든 일을 맡습니다.",
    lost: "잃음",
    never: "아직 없음",
    hour: "최근 한 시간",
    most: (n: string) => `그중 ${n}명만 보여 줍니다.`,
  },
});
