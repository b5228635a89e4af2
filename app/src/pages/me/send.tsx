import type { Address, Conun } from "@conun/sdk";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import { FOR_FEES, paysInCon } from "../../core/gas.ts";
import { refusalOf } from "../../core/receiver.ts";
import { network } from "../../data/network.ts";
import { meWords as t } from "../../text/me.ts";
import { signer } from "../../wallet/account.ts";
import { AmountField, readAmount } from "../../wallet/amount-field.tsx";
import { approve } from "../../wallet/approve.tsx";
import { Exact } from "../../wallet/exact.tsx";
import { Field } from "../../wallet/field.tsx";
import { Form } from "../../wallet/form.tsx";
import { ask, type ModalProps } from "../../wallet/modal.tsx";
import { useSameAccount } from "../../wallet/same-account.ts";

/** What is sent where. */
interface Parcel {
  readonly to: Address;
  readonly amount: bigint;
  readonly isCoin: boolean;
  /** Whether a program is at the address: it may not know what to do with money. */
  readonly isProgram: boolean;
}

/** Gas of a plain payment, and the words of storage that the SDK sends it with to spare: the account has to hold both. */
const PAYMENT = { gas: 21_000n, words: 3n } as const;

/** What can be sent of the chain's own coin, so that enough for the fee stays. */
async function spendableCoins({ client, address = "0x" }: Conun): Promise<bigint> {
  const { getWordGas } = await import("@conun/sdk");
  const [balance, { maxFeePerGas, gasPrice }, wordGas] = await Promise.all([
    client.provider.getBalance(address),
    client.provider.getFeeData(),
    getWordGas(client),
  ]);
  // Twice: the price may rise, and an account that is paid for the first time may cost as much as two words.
  const fee = (maxFeePerGas ?? gasPrice ?? 0n) * (PAYMENT.gas + PAYMENT.words * wordGas) * 2n;
  return balance > fee ? balance - fee : 0n;
}

async function isProgram({ client }: Conun, address: string): Promise<boolean> {
  const code = await client.provider.getCode(address);
  // One that only lends a program to a person's account (EIP-7702) is still a person's.
  return code !== "0x" && !code.startsWith("0xef0100");
}

/** Asks what goes where, checks it, has it agreed to, and sends it. */
export async function send(): Promise<void> {
  const conun = await signer();
  const [sdk, { isAddress }, con, coins] = await Promise.all([
    import("@conun/sdk"),
    import("../../data/ethers.ts"),
    conun.balance(),
    spendableCoins(conun),
  ]);
  const { coin = "ETH", deployment } = network();
  const inCon = paysInCon(network());
  // There the fee comes out of the CON, unless some is set aside already.
  const kept = inCon && coins === 0n && con > FOR_FEES ? FOR_FEES : 0n;
  const check = { own: conun.address ?? "", deployment, isAddress };
  const parcel = await ask<Parcel>(function Send({ answer, close }: ModalProps<Parcel>): JSX.Element {
    useSameAccount(close);
    const to = useSignal("");
    const typed = useSignal("");
    const isCoin = useSignal(false);
    const wrong = useSignal<{ readonly to?: string | undefined; readonly amount?: string | undefined }>({});
    const id = useId();
    const wei = isCoin.value ? coins : con - kept;
    const most = { wei, text: sdk.formatCon(wei), coin: isCoin.value ? coin : "CON" };
    const next = async (): Promise<void> => {
      const address = to.value.trim();
      const refusal = refusalOf(address, check);
      const amount = readAmount(typed.value, most);
      wrong.value = { to: refusal && t[refusal], amount: typeof amount === "string" ? amount : undefined };
      if (refusal !== undefined || typeof amount === "string") return;
      const program = await isProgram(conun, address);
      answer({ to: sdk.address(address), amount, isCoin: isCoin.value, isProgram: program });
    };
    return (
      <Form title={t.send} act={t.next} run={next} close={close}>
        <Field
          label={t.to}
          note={t.toNote}
          value={to.value}
          wrong={wrong.value.to}
          onInput={(value) => {
            to.value = value;
          }}
        />
        {inCon ? null : (
          <div class="field">
            <label for={id}>{t.what}</label>
            <select
              id={id}
              value={isCoin.value ? "coin" : "con"}
              onChange={(event) => {
                isCoin.value = event.currentTarget.value === "coin";
              }}
            >
              <option value="con">CON</option>
              <option value="coin">{coin}</option>
            </select>
          </div>
        )}
        <AmountField typed={typed} wrong={wrong.value.amount} most={most} />
      </Form>
    );
  });
  await dispatch(parcel, `${sdk.formatCon(parcel.amount)} ${parcel.isCoin ? coin : "CON"}`);
}

async function dispatch({ to, amount, isCoin, isProgram }: Parcel, text: string): Promise<void> {
  const lines = [
    [t.amount, isCoin ? <Exact amount={amount} of="coin" /> : <Exact amount={amount} />],
    [t.to, <code>{to}</code>],
  ] as const;
  const approval = { title: t.sendTitle(text), lines, note: isProgram ? t.toProgram : t.noBack, act: t.send };
  const gas = ({ client, address }: Conun) => client.provider.estimateGas({ from: address ?? null, to, value: amount });
  await approve(isCoin ? { ...approval, gas } : approval, async ({ client }) => {
    const { transfer } = await import("@conun/sdk");
    if (!isCoin) return transfer(client, { to, amount });
    return client.tx?.send({ to, data: "0x", value: amount, kind: "payment" });
  });
}
