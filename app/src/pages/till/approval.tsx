import { approveTill, getPayToken, readTillRequest } from "@conun/sdk/pay";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { percent, shortHex } from "../../core/format.ts";
import { chainClient } from "../../data/client.ts";
import { useQuery } from "../../data/query.ts";
import { Code } from "../../features/pay/code.tsx";
import { Lines } from "../../features/pay/lines.tsx";
import { tokenName } from "../../features/pay/money.tsx";
import { inPayWords } from "../../features/pay/task.tsx";
import { Account } from "../../parts/account.tsx";
import { Answer } from "../../parts/answer.tsx";
import { Page } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { payWords } from "../../text/pay/shared.ts";
import { tillWords as t } from "../../text/pay/till.ts";
import { signer } from "../../wallet/account.ts";
import { Act } from "../../wallet/act.tsx";
import "../../features/pay/pay.css";

export const feeText = (feeBps: number): string => percent(feeBps / 10_000, language.value, 2);

/** On the device that has the merchant's wallet: what a new till asks for, and the signature that it reads back. */
export function Approval({ request }: { readonly request: string }): JSX.Element {
  const signature = useSignal<string | undefined>(undefined);
  const read = async (signal: AbortSignal) => {
    const line = readTillRequest(request);
    return { line, token: await getPayToken(await chainClient(), line.token, { signal }) };
  };
  const asked = useQuery(`till ${request}`, (signal) => inPayWords(read(signal)));
  const sign = async (): Promise<void> => {
    signature.value = await inPayWords(approveTill((await signer()).client, request));
  };
  return (
    <Page title={t.approveTitle} lead={t.approveLead}>
      <div class="pay-column">
        <Answer of={asked}>
          {({ line, token }) => (
            <>
              <Lines
                of={[
                  [t.merchant, <Account address={line.merchant} />],
                  [t.title, shortHex(line.till)],
                  [payWords.hub, <Account address={line.hub} />],
                  [payWords.token, tokenName(token)],
                  [t.fee, feeText(line.feeBps)],
                ]}
              />
              {signature.value === undefined ? (
                <Act label={t.approve} run={sign} />
              ) : (
                <Code text={signature.value} label={t.approvalCode}>
                  {t.showApproval}
                </Code>
              )}
            </>
          )}
        </Answer>
      </div>
    </Page>
  );
}
