import { texts } from "./language.ts";

/** Words by which the front page offers what it loads on demand; all others come with that. */
export const offerWords = texts({
  en: {
    lie: "One of these tiles is wrong. Find it.",
    lieLead: "Your browser paints this landscape as 24 workers would, one tile each. One worker is dishonest.",
    landscape: "Mountains and lakes, computed",
    play: "Paint it and play",
    lately: "Recent outputs",
  },
  ko: {
    lie: "이 조각 중 하나는 거짓입니다. 찾아보세요.",
    lieLead: "컴퓨터 24대가 한 조각씩 맡듯이 브라우저가 이 풍경을 그립니다. 그중 한 대가 속임수를 씁니다.",
    landscape: "계산으로 그린 산과 호수",
    play: "그리고 찾아보기",
    lately: "최근에 나온 결과",
  },
});
