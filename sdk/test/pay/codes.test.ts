import { deepEqual, equal, ok, throws } from "node:assert/strict";
import { getAddress, hexlify, SigningKey, TypedDataEncoder } from "ethers";
import * as fc from "fast-check";
import type { Address, Hex } from "../../src/index.ts";
import {
  decodeGuarantee,
  decodeOrder,
  decodePayment,
  encodeGuarantee,
  encodePayment,
  makeOrder,
} from "../../src/pay/codes/codes.ts";
import { orderLink, readOrder } from "../../src/pay/codes/link.ts";
import { lineMessage, MOST_AMOUNT, refundMessage, typedData, voucherMessage } from "../../src/pay/messages.ts";

const hex = (length: number) =>
  fc.uint8Array({ minLength: length, maxLength: length }).map((bytes) => hexlify(bytes) as Hex);
const account = hex(20).map((one) => getAddress(one) as Address);
const amount = fc.bigInt(1n, MOST_AMOUNT);
const text = (most: number) => fc.string({ unit: fc.constantFrom(...'a ="é차\uFEFF🍵'), maxLength: most / 4 });
const line = { hub: account, merchant: account, till: account, token: account, feeBps: fc.nat(9_999) };
const terms = fc.record({
  ...{ ...line, chainId: fc.maxSafeNat(), amount, expires: fc.nat(), standing: fc.boolean() },
  ...{ nonce: hex(8), name: text(48), text: text(240) },
});

const SECRET: Hex = `0x${"07".repeat(32)}`;
const SIGNATURE = new SigningKey(SECRET).sign(SECRET).serialized as Hex;
const signature = fc.constant(SIGNATURE);
const payment = fc.record({
  order: hex(16),
  channel: hex(32),
  nonce: hex(8),
  ceiling: amount,
  signature,
  seal: hex(16),
});
const guarantee = fc.record({ order: hex(16), payer: account, nonce: hex(8), total: amount, signature });
const INVALID = { code: "PAY_CODE_INVALID" };

const SOMEBODY = getAddress(`0x${"ab".repeat(20)}`) as Address;
const TEA = {
  ...{ chainId: 8453, hub: SOMEBODY, merchant: SOMEBODY, till: SOMEBODY, token: SOMEBODY, feeBps: 50 },
  ...{ amount: 35n * 10n ** 17n, expires: 1_800_000_000, standing: false, nonce: `0x${"01".repeat(8)}` as Hex },
  ...{ name: "Café Central", text: "Two teas and a cake" },
};

describe("codes of payments", () => {
  it("are read as they were written, an order also from its link", async () => {
    await fc.assert(
      fc.property(terms, payment, guarantee, (given, paid, promised) => {
        const order = makeOrder(given, SECRET);
        deepEqual(order, { ...order, ...given });
        const hubUrl = "https://hub.example:8443/a%20b";
        deepEqual(readOrder(` ${orderLink("https://app.example/x/#/jobs", hubUrl, order)}\n`), { ...order, hubUrl });
        deepEqual(
          [decodePayment(encodePayment(paid)), decodeGuarantee(encodeGuarantee(promised))],
          [{ ...paid }, { ...promised }],
        );
      }),
    );
  });

  it("have one spelling: a changed one is refused, or says something else", async () => {
    const edit = fc.tuple(fc.nat(), fc.nat(2), fc.string({ maxLength: 2 }));
    await fc.assert(
      fc.property(terms, payment, edit, (given, paid, [at, cut, put]) => {
        const check = (code: string, read: (code: string) => object): void => {
          const place = at % (code.length + 1);
          const changed = (code.slice(0, place) + put + code.slice(place + cut)).trim();
          let found: object;
          try {
            found = read(changed);
          } catch (error) {
            equal((error as { code: string }).code, INVALID.code);
            return;
          }
          const values = (one: object): string => Object.values({ ...one, code: "", id: "" }).join("\n");
          equal(values(found) === values(read(code)), changed === code);
        };
        check(makeOrder(given, SECRET).code, decodeOrder);
        check(encodePayment(paid), decodePayment);
      }),
      { numRuns: 300 },
    );
  });

  it("refuse what a screen would obey, other versions and kinds, and signatures that contracts refuse", () => {
    for (const wrong of ["two\nlines", "\u001b[2J", "\u202Egnp", "\uD800", "x".repeat(241)]) {
      throws(() => makeOrder({ ...TEA, text: wrong }, SECRET), { ...INVALID, message: /its text/ });
    }
    const order = makeOrder(TEA, SECRET);
    throws(() => decodeOrder(order.code.replace("conpay1", "conpay2")), { message: /version 2/ });
    throws(() => decodePayment(order.code), { message: /that of an order/ });
    const link = orderLink("https://app.example", "https://hub.example", order);
    for (const wrong of [
      link.replace("8453", "1"),
      `${link}&hub=https://b.example`,
      link.replace("https://hub", "ftp://hub"),
    ]) {
      throws(() => readOrder(wrong), INVALID);
    }
    const promised = { order: order.id, payer: SOMEBODY, nonce: TEA.nonce, total: 1n };
    for (const wrong of [`${SIGNATURE.slice(0, 130)}00`, `${SIGNATURE.slice(0, 66)}8${SIGNATURE.slice(67)}`]) {
      throws(() => decodeGuarantee(encodeGuarantee({ ...promised, signature: wrong as Hex })), INVALID);
    }
  });

  it("fit a QR code of 57 modules, and stay as they are", () => {
    const order = makeOrder(TEA, SECRET);
    const paid = { order: order.id, channel: SECRET, nonce: TEA.nonce, ceiling: 10n ** 21n, signature: SIGNATURE };
    for (const code of [order.code, encodePayment({ ...paid, seal: order.id })]) ok(code.length <= 271, code);
    equal(`${order.id} ${order.stamp}`, "0xb8d39c1a25f1da4c27d0ca652db2625d 0x87f2d2a08116fe18");
  });

  it("are hashed as a wallet hashes typed data", async () => {
    await fc.assert(
      fc.property(terms, hex(32), (given, id) => {
        const venue = { chainId: 8453, lines: SOMEBODY };
        const refund = refundMessage(venue, id, { id, to: given.merchant, amount: given.amount });
        for (const message of [lineMessage(venue, given), voucherMessage(1, id, given.amount), refund]) {
          equal(message.digest, TypedDataEncoder.hash(...typedData(message)));
        }
      }),
      { numRuns: 10 },
    );
  });
});
