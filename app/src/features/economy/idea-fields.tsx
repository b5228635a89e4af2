import type { Asset } from "@conun/sdk/internal/economy";
import type { JSX } from "preact";
import type { Fields, Idea } from "../../core/economy/propose.ts";
import { brief } from "../../core/events/sentence.ts";
import { readProposable } from "../../data/economy/propose.ts";
import type { Background } from "../../data/economy/votes.ts";
import { useQuery } from "../../data/query.ts";
import { proposing as t } from "../../text/economy/propose.ts";
import { Choice, Text } from "./inputs.tsx";

const PURPOSES = ["platform", "services", "operation"] as const;

interface IdeaProps {
  readonly idea: Idea;
  readonly fields: Fields;
  readonly set: (name: string) => (value: string) => void;
  readonly background: Background;
  /** What the treasury can pay with. */
  readonly payable: readonly Asset[];
}

/** The fields that belong to what somebody wants to propose. */
export function IdeaFields({ idea, fields, set, background, payable }: IdeaProps): JSX.Element {
  const none = ["", t.choose] as const;
  const text = (name: string) => ({ value: fields[name] ?? "", set: set(name) });
  switch (idea) {
    case "share":
      return <Text label={t.sharePercent} numeric {...text("share")} />;
    case "fees":
      return (
        <>
          <Text label={t.requesterFee} numeric {...text("requesterFee")} />
          <Text label={t.providerFee} numeric {...text("providerFee")} />
        </>
      );
    case "project":
      return (
        <>
          <Choice
            label={t.whichProject}
            options={[none, ...[...background.projects].map(([id, about]) => [id, brief(about)] as const)]}
            {...text("project")}
          />
          <Text label={t.until} type="date" {...text("until")} />
        </>
      );
    case "budget":
      return (
        <>
          <Text label={t.spender} {...text("spender")} />
          <Choice
            label={t.asset}
            options={[none, ...payable.map(({ address, symbol }) => [address, symbol] as const)]}
            {...text("asset")}
          />
          <Text label={t.limit} numeric {...text("limit")} />
          <Choice
            label={t.purpose}
            options={[none, ...PURPOSES.map((one) => [one, t[one]] as const)]}
            {...text("purpose")}
          />
          <Text label={t.until} type="date" {...text("until")} />
        </>
      );
    case "listing":
      return <Text label={t.day} type="date" {...text("until")} />;
    default:
      return <Other text={text} />;
  }
}

interface OtherProps {
  readonly text: (name: string) => { readonly value: string; readonly set: (value: string) => void };
}

/** Any function of any contract, for those who know them. */
function Other({ text }: OtherProps): JSX.Element {
  const contracts =
    useQuery("proposable", readProposable).known.value.data ?? new Map<string, ReadonlyMap<string, string>>();
  const none = ["", t.choose] as const;
  const functions = contracts.get(text("contract").value) ?? new Map<string, string>();
  return (
    <>
      <Choice
        label={t.contract}
        options={[none, ...[...contracts.keys()].map((name) => [name, name] as const)]}
        {...text("contract")}
      />
      <Choice label={t.function} options={[none, ...functions]} {...text("name")} />
      <Text label={t.args} rows={3} {...text("args")} />
    </>
  );
}
