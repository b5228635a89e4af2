import { equal, notEqual, rejects, throws } from "node:assert/strict";
import { mock } from "node:test";
import { id, Wallet } from "ethers";
import { somebody } from "../../../../test/lib/pay-lists.ts";
import type { Client, Hex } from "../../../src/index.ts";
import { sealer, unseal } from "../../../src/pay/lists/message.ts";
import { getPayCode, parseReceiver, type Receiver, secretKeyOf } from "../../../src/pay/lists/pay-code.ts";

const clientOf = (signer: Pick<Wallet, "address" | "signTypedData">) =>
  ({ signer, address: signer.address, tx: {} }) as unknown as Client;

describe("a message in a list", () => {
  const wallet = new Wallet(id("receiver"));
  const sender = { payer: somebody("payer"), key: id("key") as Hex, token: somebody("token") };
  const row = { index: 3, to: wallet.address.toLowerCase() as Hex, amount: 5n };
  let [publicKey, secretKey]: [Uint8Array, Uint8Array] = [new Uint8Array(), new Uint8Array()];
  before(async () => {
    publicKey = (parseReceiver(await getPayCode(clientOf(wallet))) as Required<Receiver>).publicKey;
    secretKey = await secretKeyOf(clientOf(wallet));
  });

  it("is written to a code that never changes: people have handed it out", async () => {
    equal(
      await getPayCode(clientOf(wallet)),
      "0xB6D4805bf6943c5875C0C7b67EDa24b2bDACBF6e_7wwqupkty3kdxfapjqwbbxi5mo32j6ndjg2p5ieapt2x7zv3r5cd2jycle",
    );
  });

  it("opens only for its receiver, in its row of its list, and unchanged", async () => {
    const sealed = await (await sealer(sender, 20))(row, publicKey, "고맙습니다");
    equal(unseal(sender, row, sealed, secretKey), "고맙습니다");
    const refused = { code: "LIST_MESSAGE_UNREADABLE" };
    const stranger = await secretKeyOf(clientOf(new Wallet(id("stranger"))));
    throws(() => unseal(sender, row, sealed, stranger), refused);
    for (const other of [{ index: 4 }, { amount: 6n }, { to: sender.payer }]) {
      throws(() => unseal(sender, { ...row, ...other }, sealed, secretKey), refused);
    }
    for (const other of [{ payer: row.to }, { token: row.to }, { key: id("next") as Hex }]) {
      throws(() => unseal({ ...sender, ...other }, row, sealed, secretKey), refused);
    }
    throws(() => unseal(sender, row, sealed.with(40, (sealed[40] ?? 0) ^ 1), secretKey), refused);
    throws(() => unseal(sender, row, new Uint8Array(3), secretKey), refused);
  });

  it("is as long as the others of its list, and another one each time", async () => {
    const [seal, next] = [await sealer(sender, 63), await sealer(sender, 63)];
    const short = await seal(row, publicKey, "no");
    equal(short.length, (await seal({ ...row, index: 4 }, publicKey, "y".repeat(63))).length);
    notEqual(short.slice(32).join(), (await next(row, publicKey, "no")).slice(32).join());
  });

  it("is written also where the platform has no X25519, and never to a key that hides nothing", async () => {
    const native = await sealer(sender, 2);
    const lacking = mock.method(crypto.subtle, "generateKey", () => Promise.reject(new Error("not supported")));
    const seal = await sealer(sender, 2).finally(() => lacking.mock.restore());
    equal(unseal(sender, row, await seal(row, publicKey, "hi"), secretKey), "hi");
    for (const one of [native, seal]) await rejects(one(row, new Uint8Array(32), "hi"), { code: "LIST_ROWS_INVALID" });
  });

  it("has no code where the wallet would not find its key again", async () => {
    const fickle: Wallet["signTypedData"] = (...data) => Wallet.createRandom().signTypedData(...data);
    for (const signTypedData of [fickle, async () => `0x${"12".repeat(200)}`]) {
      await rejects(getPayCode(clientOf({ address: wallet.address, signTypedData })), { code: "PAY_CODE_IMPOSSIBLE" });
    }
  });
});
