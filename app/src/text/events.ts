import { texts } from "./language.ts";

/**
 * What happened, one sentence for each everyday event of the market. `core/events/sentence.ts` says what
 * stands for what in braces. A key with a dot is for one kind of an event; one with a plus tells several at once.
 */
export const events = texts({
  en: {
    JobPosted: "{who requester} posted {job jobId}: {n spec.taskCount} tasks, for at most {con spec.budget}.",
    JobFunded: "{who payer} added {con amount} to the budget of {job jobId}.",
    JobClosed: "{who by} closed {job jobId}. {con freed} was refunded.",
    JobRefunded: "{who payer} was refunded {con amount} from {job jobId}.",
    PrepaidChanged: "{who requester} now has {con balance} prepaid for jobs.",

    BatchClaimed: "{who owner} claimed batch {nth batch} of {job jobId}.",
    "BatchClaimed+": "{who owner} claimed {n #} batches of {job jobId}.",
    ResultCommitted: "{who owner} submitted a sealed result for batch {nth batch} of {job jobId}.",
    "ResultCommitted+": "{who owner} submitted sealed results for {n #} batches of {job jobId}.",
    ResultRevealed: "{who owner} revealed its result for batch {nth batch} of {job jobId}. Anyone can check it now.",
    "ResultRevealed+": "{who owner} revealed its results for {n #} batches of {job jobId}. Anyone can check them now.",
    OutputsAnnounced: "{who owner} announced where to get the outputs of batch {nth batch} of {job jobId}.",
    "OutputsAnnounced+": "{who owner} announced where to get the outputs of {n #} batches of {job jobId}.",
    OutputsDelivered: "{who by} confirmed that the outputs of batch {nth batch} of {job jobId} have arrived.",
    "OutputsDelivered+": "{who by} confirmed that the outputs of {n #} batches of {job jobId} have arrived.",
    "OutputsDelivered.shown": "All outputs of batch {nth batch} of {job jobId} are on the chain now.",
    OutputShown: "Part of the outputs of batch {nth batch} of {job jobId} was published on the chain.",
    PayWithheld: "{who owner} gets {con amount} for batch {nth batch} of {job jobId} once its outputs have arrived.",
    "PayWithheld+": "{who owner} gets {con amount} for {n #} batches of {job jobId} once their outputs have arrived.",
    PayReleased: "{who owner} received the {con amount} withheld for batch {nth batch} of {job jobId}.",
    "PayReleased+": "{who owner} received the {con amount} withheld for {n #} batches of {job jobId}.",
    AssignmentPaid: "{who owner} earned {con earned} for batch {nth batch} of {job jobId}.",
    "AssignmentPaid+": "{who owner} earned {con earned} for {n #} batches of {job jobId}.",
    BatchSettled: "The result for batch {nth batch} of {job jobId} is final. It cost {con paid}, fees included.",
    "BatchSettled+": "The results for {n #} batches of {job jobId} are final. They cost {con paid}, fees included.",
    BatchRefunded: "Batch {nth batch} of {job jobId} ended without a result. Its budget was released.",
    "BatchRefunded+": "{n #} batches of {job jobId} ended without a result. Their budget was released.",
    "BatchRefunded.paid": "Batch {nth batch} of {job jobId} ended without a result. The revealed work cost {con paid}.",
    "BatchRefunded.paid+": "{n #} batches of {job jobId} ended without a result. The revealed work cost {con paid}.",
    AuditLotteryBegun: "Too few workers claimed batch {nth batch} of {job jobId}. A random draw decides who checks it.",
    BatchReopened: "Too few results agreed for batch {nth batch} of {job jobId}. It will be computed again.",
    "BatchReopened+": "Too few results agreed for {n #} batches of {job jobId}. They will be computed again.",
    AssignmentReleased: "{who owner} left batch {nth batch} of {job jobId} and lost {units penaltyUnits} of its stake.",
    "AssignmentReleased+": "{who owner} left {n #} batches of {job jobId} and lost {units penaltyUnits} of its stake.",
    AssignmentExpired:
      "{who owner} missed the deadline for batch {nth batch} of {job jobId} and lost {units penaltyUnits} of its stake.",
    "AssignmentExpired+":
      "{who owner} missed the deadline for {n #} batches of {job jobId} and lost {units penaltyUnits} of its stake.",
    AuditOpened:
      "Batch {nth batch} of {job jobId} was picked for a random audit: another worker must confirm the result.",
    "AuditOpened+":
      "{n #} batches of {job jobId} were picked for a random audit: another worker must confirm the results.",
    ReplicaAdded: "Batch {nth batch} of {job jobId} needs another worker.",
    CallbackNotified: "The contract {who callback} was notified about batch {nth batch} of {job jobId}.",
    "CallbackNotified.failed":
      "The contract {who callback} could not be notified about batch {nth batch} of {job jobId}.",

    AssignmentRefuted:
      "{who owner} lost {units slashedUnits} of its stake: its result for batch {nth batch} of {job jobId} was wrong or never revealed.",
    "AssignmentRefuted+":
      "{who owner} lost {units slashedUnits} of its stake: its results for {n #} batches of {job jobId} were wrong or never revealed.",
    ResultContested: "A result for batch {nth batch} of {job jobId} was challenged.",
    "ResultContested+": "Results for {n #} batches of {job jobId} were challenged.",
    ContestEnded: "A challenge to batch {nth batch} of {job jobId} ended without effect.",
    "ContestEnded+": "Challenges to {n #} batches of {job jobId} ended without effect.",

    Staked: "{who owner} staked {units units}.",
    "Staked.other": "{who payer} staked {units units} for {who owner}.",

    Withdrawn: "{who owner} withdrew {con amount} of earnings.",
    "Withdrawn.coins": "{who account} withdrew {coin amount} from disputes.",
    Transfer: "{who from} sent {con value} to {who to}.",
    "Transfer+": "{who from} sent {con value} to {who to}, in {n #} parts.",
    "Transfer.made": "{con value} was minted for {who to}.",
    "Transfer.destroyed": "{con value} from {who from} was burned.",

    somebody: "A worker",
    job: "job",
    game: "a dispute",
    vote: "a proposal",
    market: "the market",
    registry: "the stake registry",
    disputeGame: "the dispute resolver",
    other: "An unknown event occurred.",
  },
  ko: {
    JobPosted:
      "{who requester} 님이 {job jobId} 작업을 올렸습니다. 일감 {n spec.taskCount}개, 예산은 최대 {con spec.budget}입니다.",
    JobFunded: "{who payer} 님이 {job jobId} 작업의 예산에 {con amount}을 더했습니다.",
    JobClosed: "{who by} 님이 {job jobId} 작업을 마감했습니다. 남은 {con freed}은 돈을 낸 사람에게 돌아갔습니다.",
    JobRefunded: "{who payer} 님이 {job jobId} 작업에 쓰고 남은 {con amount}을 돌려받았습니다.",
    PrepaidChanged: "{who requester} 님이 작업에 쓰려고 시장에 맡겨 둔 돈은 이제 {con balance}입니다.",

    BatchClaimed: "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음을 맡았습니다.",
    "BatchClaimed+": "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개를 맡았습니다.",
    ResultCommitted: "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음을 계산하고 결과를 봉인해 냈습니다.",
    "ResultCommitted+": "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개를 계산하고 결과를 봉인해 냈습니다.",
    ResultRevealed:
      "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음 결과를 공개했습니다. 이제 누구나 확인할 수 있습니다.",
    "ResultRevealed+":
      "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개의 결과를 공개했습니다. 이제 누구나 확인할 수 있습니다.",
    OutputsAnnounced: "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음 결과를 받을 곳을 알렸습니다.",
    "OutputsAnnounced+": "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개의 결과를 받을 곳을 알렸습니다.",
    OutputsDelivered: "{who by} 님이 {job jobId} 작업의 {nth batch}번 묶음 결과물을 받았다고 확인했습니다.",
    "OutputsDelivered+": "{who by} 님이 {job jobId} 작업의 묶음 {n #}개의 결과물을 받았다고 확인했습니다.",
    "OutputsDelivered.shown": "{job jobId} 작업의 {nth batch}번 묶음 결과물이 모두 체인에 올라갔습니다.",
    OutputShown: "{job jobId} 작업의 {nth batch}번 묶음 결과물 일부가 체인에 올라갔습니다.",
    PayWithheld: "{who owner} 님은 {job jobId} 작업의 {nth batch}번 묶음 결과물이 도착하면 {con amount}을 받습니다.",
    "PayWithheld+": "{who owner} 님은 {job jobId} 작업의 묶음 {n #}개의 결과물이 도착하면 {con amount}을 받습니다.",
    PayReleased: "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음에서 보류되었던 {con amount}을 받았습니다.",
    "PayReleased+": "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개에서 보류되었던 {con amount}을 받았습니다.",
    AssignmentPaid: "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음으로 {con earned}을 벌었습니다.",
    "AssignmentPaid+": "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개로 {con earned}을 벌었습니다.",
    BatchSettled:
      "{job jobId} 작업의 {nth batch}번 묶음 결과가 확정되었습니다. 수수료를 포함해 {con paid}이 들었습니다.",
    "BatchSettled+":
      "{job jobId} 작업의 묶음 {n #}개의 결과가 확정되었습니다. 수수료를 포함해 {con paid}이 들었습니다.",
    BatchRefunded: "{job jobId} 작업의 {nth batch}번 묶음은 결과 없이 끝났습니다. 잡아 둔 돈은 풀렸습니다.",
    "BatchRefunded+": "{job jobId} 작업의 묶음 {n #}개는 결과 없이 끝났습니다. 잡아 둔 돈은 풀렸습니다.",
    "BatchRefunded.paid":
      "{job jobId} 작업의 {nth batch}번 묶음은 결과 없이 끝났습니다. 공개된 결과에 {con paid}이 들었습니다.",
    "BatchRefunded.paid+":
      "{job jobId} 작업의 묶음 {n #}개는 결과 없이 끝났습니다. 공개된 결과에 {con paid}이 들었습니다.",
    AuditLotteryBegun: "{job jobId} 작업의 {nth batch}번 묶음에 컴퓨터가 모자라, 점검할 컴퓨터를 추첨합니다.",
    BatchReopened: "{job jobId} 작업의 {nth batch}번 묶음은 어느 결과가 맞는지 가릴 수 없어 다시 계산합니다.",
    "BatchReopened+": "{job jobId} 작업의 묶음 {n #}개는 어느 결과가 맞는지 가릴 수 없어 다시 계산합니다.",
    AssignmentReleased:
      "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음을 도로 내놓아 보증금 {units penaltyUnits}을 잃었습니다.",
    "AssignmentReleased+":
      "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개를 도로 내놓아 보증금 {units penaltyUnits}을 잃었습니다.",
    AssignmentExpired:
      "{who owner} 님이 {job jobId} 작업의 {nth batch}번 묶음을 제때 끝내지 못해 보증금 {units penaltyUnits}을 잃었습니다.",
    "AssignmentExpired+":
      "{who owner} 님이 {job jobId} 작업의 묶음 {n #}개를 제때 끝내지 못해 보증금 {units penaltyUnits}을 잃었습니다.",
    AuditOpened:
      "{job jobId} 작업의 {nth batch}번 묶음이 점검 대상으로 뽑혔습니다. 다른 컴퓨터 한 대가 같은 결과를 내야 합니다.",
    "AuditOpened+":
      "{job jobId} 작업의 묶음 {n #}개가 점검 대상으로 뽑혔습니다. 다른 컴퓨터가 같은 결과를 내야 합니다.",
    ReplicaAdded: "{job jobId} 작업의 {nth batch}번 묶음에 컴퓨터 한 대를 더 부릅니다.",
    CallbackNotified: "{job jobId} 작업의 {nth batch}번 묶음 소식을 {who callback} 컨트랙트에 알렸습니다.",
    "CallbackNotified.failed":
      "{job jobId} 작업의 {nth batch}번 묶음 소식을 {who callback} 컨트랙트가 받지 않았습니다.",

    AssignmentRefuted:
      "{who owner} 님이 보증금 {units slashedUnits}을 잃었습니다. {job jobId} 작업의 {nth batch}번 묶음 결과가 틀렸거나 공개되지 않았습니다.",
    "AssignmentRefuted+":
      "{who owner} 님이 보증금 {units slashedUnits}을 잃었습니다. {job jobId} 작업의 묶음 {n #}개의 결과가 틀렸거나 공개되지 않았습니다.",
    ResultContested: "누군가 {job jobId} 작업의 {nth batch}번 묶음 결과를 의심합니다.",
    "ResultContested+": "누군가 {job jobId} 작업의 묶음 {n #}개의 결과를 의심합니다.",
    ContestEnded: "{job jobId} 작업의 {nth batch}번 묶음 결과에 대한 의심은 근거가 없었습니다.",
    "ContestEnded+": "{job jobId} 작업의 묶음 {n #}개의 결과에 대한 의심은 근거가 없었습니다.",

    Staked: "{who owner} 님이 보증금으로 {units units}을 맡겼습니다.",
    "Staked.other": "{who payer} 님이 {who owner} 님의 보증금으로 {units units}을 맡겼습니다.",

    Withdrawn: "{who owner} 님이 번 돈 {con amount}을 찾았습니다.",
    "Withdrawn.coins": "{who account} 님이 분쟁이 끝나고 남은 돈({coin amount})을 찾았습니다.",
    Transfer: "{who from} 님이 {who to} 님에게 {con value}을 보냈습니다.",
    "Transfer+": "{who from} 님이 {who to} 님에게 {con value}을 {n #}번에 나누어 보냈습니다.",
    "Transfer.made": "{who to} 몫으로 {con value}을 새로 만들었습니다.",
    "Transfer.destroyed": "{who from}의 {con value}을 없앴습니다.",

    somebody: "어느 컴퓨터",
    job: "",
    game: "분쟁",
    vote: "안건",
    market: "시장",
    registry: "보증금 장부",
    disputeGame: "결과 심판",
    other: "아직 이 페이지에 설명이 없는 일이 있었습니다.",
  },
});

/** What follows the name of a contract in a sentence: in Korean only people are 님. */
export const afterThing = (text: string): string => text.replace(/^ 님[이은]/, "에서").replace(/^ 님(에)게|^ 님/, "$1");
