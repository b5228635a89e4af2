import { texts } from "./language.ts";

/** Words about what CON is worth. */
export const worthWords = texts({
  en: {
    job: (worth: string) => `This job: about ${worth}.`,
    spent: (worth: string) => `Paid so far: about ${worth}.`,
    hour: (con: string, worth: string) => `One core-hour: ${con} CON, about ${worth}.`,
    taskHour: (con: string, worth: string) => `One hour of a task: ${con} CON, about ${worth}.`,
    gas: (con: string) => `${con} CON of the price covers the workers' network fees.`,
    assumed: (worth: string) => `Based on ${worth} per CON, an assumption and not a market rate.`,
    named: (worth: string) => `Based on ${worth} per CON, the rate published by this network.`,
    playMoney: "CON on this network is a test token with no value.",
  },
  ko: {
    job: (worth: string) => `이 작업: 약 ${worth}.`,
    spent: (worth: string) => `지금까지 지불: 약 ${worth}.`,
    hour: (con: string, worth: string) => `코어 한 시간: ${con} CON, 약 ${worth}.`,
    taskHour: (con: string, worth: string) => `일감 하나의 한 시간: ${con} CON, 약 ${worth}.`,
    gas: (con: string) => `가격 중 ${con} CON은 컴퓨터들의 네트워크 수수료입니다.`,
    assumed: (worth: string) => `1 CON = ${worth} 기준이며, 시세가 아닌 가정한 값입니다.`,
    named: (worth: string) => `1 CON = ${worth} 기준이며, 이 네트워크가 정한 값입니다.`,
    playMoney: "이 네트워크의 CON은 연습용 돈입니다.",
  },
});
