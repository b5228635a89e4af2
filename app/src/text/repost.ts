import { texts } from "./language.ts";

/** Words for tasks that ran out of steps, and are posted again. */
export const repostWords = texts({
  en: {
    cut: (n: number, text: string) => `${n === 1 ? "One task" : `${text} tasks`} ran out of steps.`,
    offer: "This browser can measure the steps needed and show you the price before you confirm.",
    post: "Post again with more steps",
    measuring: "Measuring in this browser. This can take a few minutes …",
    endless: "The tasks did not finish even with the highest automatic step limit.",
    endlessHint:
      "Check that the program finishes for these inputs. If it does, post them again with a higher time limit in the settings.",
    poor: "This account does not have enough CON.",
    tasks: "Tasks",
    someOf: (some: string, all: string) => `${some} of ${all}; the others did not finish here either`,
    posted: "Tasks that ran out of steps were posted again.",
    here: (some: string, all: string) =>
      `${some} of ${all} now have results from the new job, on this page and in downloads.`,
    see: "View the new job",
    fromThere: "This task ran out of steps. This result is from the job in which it was posted again.",
  },
  ko: {
    cut: (_: number, text: string) => `일감 ${text}개가 허용된 단계를 모두 써서 중단되었습니다.`,
    offer: "필요한 단계 수를 이 브라우저가 재 보고, 동의하시기 전에 비용을 알려 드립니다.",
    post: "단계를 늘려 다시 올리기",
    measuring: "여기서 재고 있습니다. 몇 분 걸릴 수 있습니다 …",
    endless: "기본으로 허용되는 최대 단계로도 끝나지 않습니다.",
    endlessHint: "이 입력에서 프로그램이 끝나는지 확인해 주세요. 끝난다면 세부 설정에서 시간을 늘려 새로 올려 주세요.",
    poor: "이 계정의 CON이 부족합니다.",
    tasks: "일감",
    someOf: (some: string, all: string) => `${all}개 중 ${some}개. 나머지는 여기서도 끝나지 않았습니다`,
    posted: "단계가 모자랐던 일감을 다시 올렸습니다.",
    here: (some: string, all: string) => `${all}개 중 ${some}개의 결과가 이 페이지와 내려받는 파일에 반영되었습니다.`,
    see: "그 작업 보기",
    fromThere: "이 일감은 단계가 모자랐습니다. 지금 보이는 것은 다시 올린 작업에서 나온 결과입니다.",
  },
});
