import type { Conun, Hex } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { go, href } from "../../browser/place.ts";
import { bytes } from "../../core/format.ts";
import { paysInCon } from "../../core/gas.ts";
import { doubtOf } from "../../core/new-doubt.ts";
import { areIntended } from "../../core/new-intended.ts";
import { typeOfPieces } from "../../core/pieces.ts";
import { readProject } from "../../data/economy/research.ts";
import { network } from "../../data/network.ts";
import { Con } from "../../parts/amount.tsx";
import { Trouble } from "../../parts/answer.tsx";
import { Coin } from "../../parts/coin.tsx";
import { common } from "../../text/common.ts";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import { signer, unlessClosed } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import { Exact } from "../../wallet/exact.tsx";
import type { Desk } from "./desk.ts";
import { DoubtNote } from "./doubt.tsx";
import { keep } from "./kept.ts";
import type { OfferedJob, Tried } from "./messages.ts";
import { ProblemNote } from "./problem.tsx";
import { SecretsNote } from "./secrets.tsx";
import { WishFailed } from "./workshop.ts";

type Step =
  | { readonly step: "resting" }
  | { readonly step: "preparing" }
  | { readonly step: "storing"; readonly bytes: number; readonly of: number }
  | { readonly step: "poor"; readonly conun: Conun; readonly lacks: Lack }
  | { readonly step: "failed"; readonly error: unknown };

/** What the results are, by those of the first tasks. */
function mediaTypeOf(tried: readonly Tried[], columns: number | undefined): string {
  const faces = tried.map(({ printed }) => printed);
  const [first] = faces;
  if (first === undefined || faces.some((face) => face?.kind !== first.kind)) return "application/octet-stream";
  if (first.kind === "picture") return columns === undefined ? first.type : typeOfPieces(first.type, columns);
  return first.kind === "data" ? "application/octet-stream" : "text/plain";
}

type Lack = "con" | "coins" | "project";

/** What there is too little of for a budget and the network's fees: with the account, or the project that pays. */
async function lackOf(conun: Conun, budget: bigint, project: string | undefined): Promise<Lack | undefined> {
  const { client, address } = conun;
  if (address === undefined) return undefined;
  const { drawAllowance } = await import("../../data/allowance.ts");
  if (project === undefined) await drawAllowance(client, { purpose: "job", amount: budget });
  const held = project === undefined ? conun.balance() : readProject(project as Hex).then(({ funds }) => funds);
  const funds = import("@conun/sdk").then(({ getGasFunds }) => getGasFunds(client, { address }));
  const [con, coins] = await Promise.all([held, funds]);
  if (con < budget) return project === undefined ? "con" : "project";
  // Where CON pays for fees, the budget is no part of what is there for them.
  if (coins !== (paysInCon(client) && project === undefined ? budget : 0n)) return undefined;
  return (await drawAllowance(client, { purpose: "gas", amount: 0n })) ? undefined : "coins";
}

function Progress({ bytes: done, of, cancel }: { bytes: number; of: number; cancel: () => void }): JSX.Element {
  const size = (value: number): string => bytes(value, language.value);
  return (
    <div class="storing">
      <label for="storing">{t.storing(size(done), size(of))}</label>
      <progress id="storing" max={of} value={done} />
      <p class="note">{t.storingNote}</p>
      <button type="button" class="button quiet small" onClick={cancel}>
        {common.cancel}
      </button>
    </div>
  );
}

/** The trial has no account, so this is known only once a job is stored. */
function ChallengeFunds({ wei }: { readonly wei: bigint }): JSX.Element {
  return (
    <>
      <Coin wei={wei} />
      <p class="notice stale">{t.challengeNote}</p>
    </>
  );
}

/** From a draft to a job on the chain: an account with money, data that is stored, and a reader who agrees. */
export function PostPart({ desk }: { readonly desk: Desk }): JSX.Element {
  const step = useSignal<Step>({ step: "resting" });
  const working = useSignal<AbortController | undefined>(undefined);
  useEffect(() => () => working.peek()?.abort(), []);
  const { estimate, state, tried } = desk.trial.value;
  const isReady = state === "done" && estimate !== undefined;
  const doubt = isReady ? doubtOf(tried, estimate) : undefined;
  const hasSecrets = !areIntended(desk.secrets.value, desk.intendedSecrets.value);
  const isSound = !tried.some(({ ending, trap }) => ending !== "well" && trap !== "outOfSteps");

  const store = async (conun: Conun, over: AbortSignal): Promise<OfferedJob | { readonly posted: string }> => {
    const draft = desk.draft.peek();
    if (draft === undefined || estimate === undefined || conun.address === undefined)
      throw new Error("nothing to post");
    const wish = { wish: "store", draft, network: network(), version: desk.version, requester: conun.address } as const;
    const again = desk.sending.peek() !== undefined;
    const intended = desk.intendedSecrets.peek();
    const rows = desk.trial.peek().seen?.table?.form;
    const stored = await desk.workshop.fulfil(
      { ...wish, estimate, rows, mediaType: mediaTypeOf(tried, draft.columns), key: desk.key, again, intended },
      (news) => {
        if (news.news === "storing") step.value = { step: "storing", bytes: news.bytes, of: news.of };
      },
      over,
    );
    if (!("posted" in stored) || stored.isSame) return stored;
    desk.renew(); // the job of before had other work: this is another one
    return store(conun, over);
  };

  const post = async (): Promise<void> => {
    const over = new AbortController();
    working.value = over;
    step.value = { step: "preparing" };
    desk.isPosting.value = true;
    try {
      const conun = await signer();
      const lacks = await lackOf(conun, estimate?.spec.budget ?? 0n, desk.draft.peek()?.project);
      if (lacks !== undefined) {
        step.value = { step: "poor", conun, lacks };
        return;
      }
      const stored = await store(conun, over.signal);
      const id = "posted" in stored ? stored.posted : await agree(stored);
      desk.renew();
      go(`/job/${id}`);
    } catch (error) {
      if (!over.signal.aborted) throw error;
    } finally {
      desk.isPosting.value = false;
      if (step.value.step !== "poor") step.value = { step: "resting" };
    }
  };

  const agree = async ({ challengeNeeds, ...job }: OfferedJob): Promise<string> => {
    step.value = { step: "preparing" };
    const { approve } = await import("../../wallet/approve.tsx");
    const isSponsored = desk.draft.peek()?.project !== undefined;
    const budget = estimate?.spec.budget ?? job.spec.budget;
    const posted = await approve(
      {
        title: t.approveTitle,
        lines: [
          [isSponsored ? t.payerPays : t.yourBudget, <Exact amount={budget} />],
          // Of tasks that did not end nobody knows what they take.
          ...(estimate?.measured?.cut ? [] : [[t.likely, <Con wei={estimate?.expected ?? budget} />] as const]),
          [t.back, isSponsored ? t.payerBack : t.backNote],
          ...(challengeNeeds === undefined ? [] : [[t.challenge, <ChallengeFunds wei={challengeNeeds} />] as const]),
        ],
        note: t.approveNote,
        act: t.post,
      },
      async (conun) => {
        desk.sending.value = { ...job, network: network().id };
        await keep({ sending: desk.sending.value });
        const done = await conun.submit(job);
        if (isSponsored) {
          const { sponsorJob } = await import("@conun/sdk/economy");
          await sponsorJob(conun.client, { spec: job.spec, amount: budget });
        }
        return done;
      },
    );
    return posted.id;
  };

  const start = (): void => {
    void unlessClosed(post()).catch((error: unknown) => {
      step.value = { step: "failed", error };
    });
  };

  const now = step.value;
  return (
    <div class="new-post">
      {now.step === "storing" ? <Progress {...now} cancel={() => working.value?.abort()} /> : null}
      {now.step === "failed" ? <Failed desk={desk} error={now.error} /> : null}
      {now.step === "poor" ? <Poor {...now} budget={estimate?.spec.budget ?? 0n} then={start} /> : null}
      <SecretsNote desk={desk} />
      {doubt === undefined || estimate === undefined ? null : <DoubtNote of={doubt} estimate={estimate} desk={desk} />}
      {now.step === "storing" || now.step === "poor" ? null : (
        <button
          type="button"
          class={isSound ? "button" : "button quiet"}
          disabled={!isReady || hasSecrets || now.step === "preparing" || (doubt !== undefined && !desk.isSure.value)}
          onClick={start}
        >
          {now.step === "preparing" ? t.preparing : isSound ? t.post : t.postAnyway}
        </button>
      )}
      <p class="note">{t.public}</p>
    </div>
  );
}

function Failed({ desk, error }: { readonly desk: Desk; readonly error: unknown }): JSX.Element {
  if (!(error instanceof WishFailed)) return <Trouble error={error} />;
  return <ProblemNote of={error.problem} name={desk.draft.value?.program.name ?? ""} money={t.nothingPaid} />;
}

/** An account without the money for it, and the way to some. */
function Poor({
  conun,
  lacks,
  budget,
  then,
}: {
  readonly conun: Conun;
  readonly lacks: Lack;
  readonly budget: bigint;
  readonly then: () => void;
}): JSX.Element {
  const { faucet, coin = "ETH" } = network();
  const get = async (): Promise<void> => {
    const { fund } = await import("../../wallet/faucet.ts");
    if (conun.address !== undefined) await fund(network(), conun.address);
  };
  return (
    <div class="notice stale" role="alert">
      <p>
        {lacks === "coins" ? (
          t.poorCoins(coin)
        ) : (
          <>
            {lacks === "con" ? t.poor : t.poorProject} <Con wei={budget} />
          </>
        )}
      </p>
      <div class="actions">
        {lacks === "project" ? (
          <a class="button small" href={href("/economy/research")}>
            {t.toProject}
          </a>
        ) : faucet === "local" ? (
          <Act kind="button small" label={t.getTest} run={get} done={then} />
        ) : (
          <a
            class="button small"
            href={faucet ?? href("/me")}
            {...(faucet === undefined ? {} : { target: "_blank", rel: "noreferrer" })}
          >
            {faucet === undefined ? t.getMore : t.getTest}
          </a>
        )}
        <button type="button" class="button quiet small" onClick={then}>
          {common.retry}
        </button>
      </div>
    </div>
  );
}
