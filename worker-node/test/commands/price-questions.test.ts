import { expect } from "chai";
import { askPrices } from "../../src/commands/price-questions.ts";
import type { PricedNetwork } from "../../src/config/cost-basis.ts";
import { parseConfig } from "../../src/config/load.ts";
import type { ConfigInput } from "../../src/config/schema.ts";
import { prices } from "../../src/doctor/prices.ts";

const UNKNOWN: PricedNetwork = { chainId: 1337, deployment: {} };
const BASE: PricedNetwork = { chainId: 8453, deployment: {} };

/** What is written down after these answers, which have to be just as many as the questions. */
async function after(network: PricedNetwork, answers: string[], values: ConfigInput = {}, isNew = true) {
  const ask = async (question: string) => answers.shift() ?? expect.fail(`one more question: ${question}`);
  const settings = await askPrices(values, network, isNew, { ask, note: () => undefined });
  expect(answers).to.deep.equal([]);
  return settings;
}

describe("the questions for prices", () => {
  it("are for a CON, a coin and electricity where the network knows nothing", async () => {
    expect(await after(UNKNOWN, ["44원", "4,400,000", "130"])).to.deep.equal({
      "cost.con_price": "44 KRW",
      "watch.coins_per_con": "0.00001",
      "cost.per_kwh": "130 KRW",
    });
  });

  it("leave out what the network or the owner has said, and play money", async () => {
    expect(await after(BASE, ["0.2 usd"])).to.deep.equal({ "cost.per_kwh": "0.2 USD" });
    expect(await after(BASE, ["0.3 EUR", "0.05"])).to.include({ "cost.con_price": "0.05 EUR" });
    const named = { ...UNKNOWN, money: { price: { USD: 0.5 } } };
    expect(await after(named, ["2"], {}, false)).to.deep.equal({ "watch.coins_per_con": "0.25" });
    expect(await after(UNKNOWN, [], { watch: { coins_per_con: "1" } }, false)).to.deep.equal({});
    expect(await after({ chainId: 31_337, deployment: {} }, [])).to.deep.equal({});
  });

  it("are asked again after what is no price, and may be left unanswered: then doctor says what to set", async () => {
    const answers = ["much", "0 USD", "0,03 EUR", "0.03", "0.03 USD", "3000 EUR", ""];
    expect(await after(UNKNOWN, answers)).to.deep.equal({ "cost.con_price": "0.03 USD" });
    const found = prices(parseConfig({}), { deployment: { chainId: 1337 } } as never);
    expect(found.level).to.equal("warn");
    expect(`${found.detail} ${found.todo}`).to.match(/cannot detect a loss.*watch\.coins_per_con/);
  });
});
