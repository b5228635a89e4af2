import { expect } from "chai";
import { htmlButton, type KEYS, payQuery, pressed, webAddress } from "../src/core/pay.ts";

describe("what purses and tills show", () => {
  it("leads only to http and https, and not where a name passes for the host", () => {
    expect(webAddress("https://shop.example/thanks?order=1")?.host).to.equal("shop.example");
    const others = [
      "javascript:alert(1)",
      "data:text/html,x",
      "https://bank.example@shop.example/",
      "//shop.example",
      null,
    ];
    expect(others.map(webAddress)).to.deep.equal(others.map(() => undefined));
  });

  it("takes of a scanned link only its query, and a bare code by its kind", () => {
    expect(payQuery(" https://other.example/app/#/pay?hub=https://hub.example&order=conpay1o.AA\n")).to.deep.equal({
      hub: "https://hub.example",
      order: "conpay1o.AA",
    });
    expect(["conpay1o.AA", "0x12-3"].map(payQuery)).to.deep.equal([{ order: "conpay1o.AA" }, { list: "0x12-3" }]);
  });

  it("types amounts with one point and no zero in front", () => {
    const typed = (keys: string): string => ([...keys] as (typeof KEYS)[number][]).reduce(pressed, "");
    expect(["007", ".5.0", "12⌫⌫⌫3"].map(typed)).to.deep.equal(["7", "0.50", "3"]);
  });

  it("keeps a token's symbol text in a button's HTML", () => {
    const html = htmlButton('https://app.example/#/pay?a=1&b="', "Pay 1 <b>");
    expect(html).to.match(
      /^<a href="https:\/\/app.example\/#\/pay\?a=1&#38;b=&#34;" style="[^"]*">Pay 1 &#60;b&#62;<\/a>$/,
    );
  });
});
