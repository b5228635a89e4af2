import { artifactOf } from "@conun/contracts/internal/deploy";
import { MaxUint256 } from "ethers";
import type { AbiItem } from "../../../sdk/src/protocol/abi/types.ts";
import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import type { Fields } from "../chain/codec.ts";
import { Contracts } from "../chain/contracts.ts";
import { Evm } from "../chain/evm.ts";
import { DEPLOYER } from "../world/accounts.ts";
import { COIN } from "../world/prices.ts";
import { Scene } from "../world/scene.ts";
import type { Stage } from "../world/stage.ts";
import { AT, DOLLAR, FILLING, HELD, KEYS, LINES, PEOPLE, POCKET, PURSE, papers, purseOf } from "./cast.ts";
import type { Placed } from "./code.ts";
import { addDesks } from "./scene.ts";

export type PayStage = Pick<Stage, "evm" | "contracts" | "history" | "reset">;

/** Purses are filled, lines covered, and a payment is held. Gas is free, so that every unit counts. */
export async function buildPayStage(placed: readonly Placed[]): Promise<PayStage> {
  const [evm, contracts] = [await Evm.start(0n), new Contracts()];
  const scene = new Scene(evm, contracts);
  const send = (from: Address, name: string, args: Fields) => scene.must({ from, name, args });
  const { abi, bytecode } = artifactOf("SigningDollar");
  await evm.setBalance(DEPLOYER, COIN);
  await evm.deploying.request({ method: "eth_sendTransaction", params: [{ from: DEPLOYER, data: bytecode }] });
  contracts.add("dollar", DOLLAR, abi as AbiItem[]);
  for (const one of placed) {
    await evm.setCode(one.address, one.code);
    contracts.add(one.name, one.address, one.abi);
  }
  addDesks(contracts);
  // Everybody has approved all that can be approved: only the contracts' rules keep others from it.
  for (const to of PEOPLE.map((name) => AT[name])) {
    await send(to, "dollar.mint", { to, amount: POCKET });
    for (const name of ["lines", "permit2", "escrowCollectorRefund"])
      await send(to, "dollar.approve", { spender: contracts.address(name), value: MaxUint256 });
  }
  const [amount, collector] = [FILLING, contracts.address("channelCollector3009")];
  for (const name of ["customer", "ann", "bob"] as const) {
    const config = name === "customer" ? PURSE : purseOf(AT[name]);
    const collectorData = papers.deposit(KEYS[name], config, amount, collector, 1_000n);
    await send(AT.hub, "channels.deposit", { config, amount, collector, collectorData });
  }
  for (const line of LINES) await send(AT.hub, "lines.cover", { line, amount, permit: "0x" });
  const tokenCollector = contracts.address("escrowCollectorPermit2");
  const collectorData = papers.payment(KEYS.customer, HELD, tokenCollector);
  await send(AT.seller, "escrow.authorize", { paymentInfo: HELD, amount, tokenCollector, collectorData });
  const history = ["Deposited", "LineCovered", "PaymentAuthorized"].flatMap((name) => scene.events.get(name) ?? []);
  return { evm, contracts, history, reset: await evm.mark() };
}
