import { texts } from "./language.ts";

/** Words for what a browser finds when it computes a job's results again. */
export const findingWords = texts({
  en: {
    offer: "This browser can spot-check each worker's results for free, by recomputing some of them.",
    waiting: "While this page is open, it spot-checks each worker's results by recomputing some of them.",
    computed: (some: string, all: string) => `This browser has recomputed ${some} of the ${all} tasks.`,
    sound: "It has found no wrong result.",
    pending: "The checks are not finished.",
    submitted: (some: string, all: string) =>
      `Workers have submitted ${some} of ${all} results. The checks are not finished.`,
    uncheckedFiles:
      "Until this browser has finished its checks, some results may be wrong. Downloads mark them with “unchecked” in the file name, and in the table's remark column.",
    uncheckedRemark: "unchecked: the checks were not finished",
    segments: (some: string, all: string, here: string) =>
      `A second owner has confirmed ${some} of ${all} segments, and this browser has recomputed ${here}.`,
    unchecked: (n: string) => `Results that arrived while it could not check: ${n}.`,
    allChecked: "Every result was checked.",
    allConfirmed: "That rules out a wrong result, unless two owners collude.",
    noneRuledOut: "These checks do not rule out wrong results.",
    ruledOut: (confidence: string, rate: string) =>
      `The checks rule out, with ${confidence} confidence, a worker that is wrong in ${rate} or more of its results.`,
    ruledOutAtRandom: (confidence: string, rate: string) =>
      `The checks rule out, with ${confidence} confidence, a worker that is wrong at random in ${rate} or more of its results.`,
    uncheckedWorkers: (n: string) => `That does not hold for workers that had no secret check: ${n}.`,
    audits: (answered: string, drawn: string) => `Audits: ${answered} of ${drawn} answered.`,
    start: "Check the results here",
    stop: "Stop checking",
    found: (n: number, text: string) =>
      n === 1 ? "One submitted result was wrong." : `${text} submitted results were wrong.`,
    corrected: "This page and your downloads use the correct results that this browser computed instead.",
    liars: "After one wrong result, this browser recomputes all of that worker's results. Wrong results came from:",
    gone: (n: string) => `Rejected and not paid: ${n}.`,
    paid: (n: string) => `Paid, because nobody challenged them in time: ${n}.`,
    open: (n: string) => `Will be paid unless challenged: ${n}.`,
    byVotes: "This is a quorum job, so its results cannot be challenged.",
    object: (n: number, text: string) => (n === 1 ? "Challenge the wrong result" : `Challenge all ${text}`),
    someWrong: (all: string, wrong: string) => `All ${all} results are here. Wrong submissions: ${wrong}.`,
    suspect: (n: number, text: string) =>
      n === 1 ? "1 result is suspect and may be wrong." : `${text} results are suspect and may be wrong.`,
    suspectWhy: "Their worker was proved wrong elsewhere in this job:",
    suspectNext: "Recompute them before you use them. It is free, and any wrong result is replaced by the correct one.",
    suspectRunning: "This browser is recomputing them. Keep the page open until this warning disappears.",
    recomputeSuspects: "Recompute the suspect results",
    suspectTask:
      "This result may be wrong: its worker was proved wrong elsewhere in this job. Recompute it before you use it.",
    suspectFiles: "Downloads mark them with “suspect” in the file name, and in the table's remark column.",
    suspectRemark: "suspect: its worker was proved wrong elsewhere in this job",
    replaced: "A worker submitted a wrong result for this task. This is the correct one, computed in this browser.",
    confirmed: "This browser computed the same result.",
    unconfirmed: "This is the result that the worker submitted. Recompute it to check that it is correct.",
  },
  ko: {
    offer: "이 브라우저가 컴퓨터마다 결과 일부를 무료로 다시 계산해 볼 수 있습니다.",
    waiting: "이 페이지가 열려 있는 동안 컴퓨터마다 결과 일부를 다시 계산합니다.",
    computed: (some: string, all: string) => `일감 ${all}개 중 ${some}개를 이 브라우저가 직접 계산했습니다.`,
    sound: "틀린 결과는 발견되지 않았습니다.",
    pending: "검사가 아직 끝나지 않았습니다.",
    submitted: (some: string, all: string) =>
      `결과 ${all}개 중 ${some}개가 제출되었습니다. 검사가 아직 끝나지 않았습니다.`,
    uncheckedFiles:
      "이 브라우저가 검사를 마치기 전에는 틀린 결과가 있을 수 있습니다. 내려받는 파일의 이름에는 ‘unchecked’가 붙고, 표의 비고 칸에도 표시됩니다.",
    uncheckedRemark: "검사 전: 검사가 끝나기 전에 내려받은 결과",
    segments: (some: string, all: string, here: string) =>
      `구간 ${all}개 중 ${some}개를 다른 소유자가 확인했고, ${here}개를 이 브라우저가 직접 계산했습니다.`,
    unchecked: (n: string) => `계산할 수 없는 동안 들어온 결과는 ${n}개입니다.`,
    allChecked: "모든 결과를 검사했습니다.",
    allConfirmed: "두 소유자가 공모하지 않은 한 틀린 결과는 없습니다.",
    noneRuledOut: "이 검사만으로는 틀린 결과가 없다고 할 수 없습니다.",
    ruledOut: (confidence: string, rate: string) =>
      `결과의 ${rate} 이상을 틀리는 컴퓨터는 ${confidence}의 신뢰도로 배제됩니다.`,
    ruledOutAtRandom: (confidence: string, rate: string) =>
      `결과의 ${rate} 이상을 무작위로 틀리는 컴퓨터는 ${confidence}의 신뢰도로 배제됩니다.`,
    uncheckedWorkers: (n: string) => `비공개 검사를 받지 않은 컴퓨터 ${n}대는 여기에 해당하지 않습니다.`,
    audits: (answered: string, drawn: string) => `추첨된 점검 ${drawn}건 중 ${answered}건이 수행되었습니다.`,
    start: "여기서 결과 검사하기",
    stop: "검사 그만하기",
    found: (_: number, text: string) => `틀린 결과 ${text}개가 제출되었습니다.`,
    corrected: "화면과 내려받는 파일에는 이 브라우저가 계산한 올바른 결과가 대신 들어갑니다.",
    liars: "한 번 거짓 결과를 낸 컴퓨터의 결과는 모두 여기서 다시 계산합니다. 거짓 결과를 낸 컴퓨터:",
    gone: (n: string) => `${n}개는 무효가 되어 값이 지급되지 않습니다.`,
    paid: (n: string) => `${n}개는 제때 틀렸음을 증명한 사람이 없어 값이 지급되었습니다.`,
    open: (n: string) => `${n}개는 아무도 이의를 제기하지 않으면 값이 지급됩니다.`,
    byVotes: "이 작업은 다수결로 정해지므로 이의를 제기할 수 없습니다.",
    object: (n: number, text: string) => (n === 1 ? "틀린 결과에 이의 제기하기" : `${text}개 모두에 이의 제기하기`),
    someWrong: (all: string, wrong: string) => `결과 ${all}개가 모두 나왔지만, ${wrong}개는 틀린 채로 제출되었습니다.`,
    suspect: (_: number, text: string) => `결과 ${text}개는 틀렸을 수 있어 의심됩니다.`,
    suspectWhy: "이 작업에서 틀린 결과를 낸 것으로 증명된 컴퓨터가 낸 결과입니다:",
    suspectNext: "쓰기 전에 다시 계산하세요. 무료이며, 틀린 결과는 올바른 결과로 바뀝니다.",
    suspectRunning: "이 브라우저가 다시 계산하고 있습니다. 이 경고가 사라질 때까지 페이지를 열어 두세요.",
    recomputeSuspects: "의심되는 결과 다시 계산하기",
    suspectTask:
      "이 결과는 틀렸을 수 있습니다. 같은 컴퓨터가 이 작업에서 틀린 결과를 낸 것으로 증명되었습니다. 쓰기 전에 다시 계산하세요.",
    suspectFiles: "내려받는 파일의 이름에는 ‘suspect’가 붙고, 표의 비고 칸에도 표시됩니다.",
    suspectRemark: "의심됨: 이 작업에서 틀린 결과를 낸 컴퓨터의 결과",
    replaced: "이 일감에는 틀린 결과가 제출되었습니다. 지금 보이는 것은 이 브라우저가 계산한 올바른 결과입니다.",
    confirmed: "이 브라우저가 계산한 결과도 같습니다.",
    unconfirmed: "컴퓨터가 제출한 그대로입니다. 맞는지는 다시 계산해 보아야 알 수 있습니다.",
  },
});
