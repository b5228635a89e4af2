import { texts } from "./language.ts";

/** Words of the game on the front page. */
export const lieWords = texts({
  en: {
    tile: (n: number) => `Tile ${n}`,
    sound: "correct",
    forged: "wrong",
    painting: (done: number, all: number) => `Your browser is painting: ${done} of ${all} tiles.`,
    pick: "Pick the tile that you do not trust. Your browser recomputes it and compares the two, bit by bit.",
    checking: (n: number) => `Recomputing tile ${n} …`,
    right: (n: number, steps: string, took: string) =>
      `Tile ${n} is correct: ${steps} steps in ${took} gave exactly the same image. Try another one.`,
    found: (n: number, steps: string, took: string) =>
      `Tile ${n} is wrong: ${steps} steps in ${took} gave a different image.`,
    handedIn: "Submitted",
    search: "Let my browser find it",
    moral:
      "The dishonest worker submitted a mirrored copy of the neighbouring tile. This was a simulation in your browser. On the market, anyone can check a result in the same way, and a worker that is caught loses stake.",
    disputes: "See real disputes",
    share: "Share the image",
    again: "Play again",
    boast: (tries: number, took: string) =>
      `I found it ${tries === 1 ? "on the first try" : `in ${tries} tries`}, and my browser proved it in ${took}.`,
    searched: (tiles: number) => `My browser found it by recomputing ${tiles} of them.`,
  },
  ko: {
    tile: (n: number) => `${n}번 조각`,
    sound: "맞음",
    forged: "거짓",
    painting: (done: number, all: number) => `브라우저가 그리는 중입니다. ${all}조각 중 ${done}조각.`,
    pick: "의심스러운 조각을 고르세요. 브라우저가 다시 계산해 한 비트씩 비교합니다.",
    checking: (n: number) => `${n}번 조각을 다시 계산하는 중…`,
    right: (n: number, steps: string, took: string) =>
      `${n}번 조각은 맞습니다. ${took} 동안 ${steps} 단계를 계산했더니 모든 비트가 같았습니다. 다른 조각을 골라 보세요.`,
    found: (n: number, steps: string, took: string) =>
      `${n}번 조각이 거짓입니다. ${took} 동안 ${steps} 단계를 계산했더니 다른 그림이 나왔습니다.`,
    handedIn: "제출된 값",
    search: "브라우저에게 맡기기",
    moral:
      "속임수를 쓴 컴퓨터는 옆 조각을 좌우로 뒤집어 냈습니다. 이번 거짓은 브라우저 안에서 꾸민 것입니다. 실제 시장에서도 누구나 같은 방법으로 결과를 확인할 수 있고, 들킨 컴퓨터는 보증금을 잃습니다.",
    disputes: "실제 분쟁 보기",
    share: "그림 공유하기",
    again: "다시 하기",
    boast: (tries: number, took: string) =>
      `${tries === 1 ? "한 번에" : `${tries}번 만에`} 찾았고, 제 브라우저가 ${took} 만에 증명했습니다.`,
    searched: (tiles: number) => `제 브라우저가 ${tiles}조각을 다시 계산해 찾아냈습니다.`,
  },
});
