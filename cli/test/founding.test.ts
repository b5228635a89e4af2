import { expect } from "chai";
import { conun, temporaryFolder } from "./lib/cli.ts";

describe("conun network new", () => {
  const home = temporaryFolder();
  const founding = (words: string) =>
    conun(["network", "new", ...words.split(" "), "--dry-run", "--output", "json"], home.env());

  it("gives members of one host ports of their own", async () => {
    const { stdout } = await founding(
      "campus --member Library,kr,a.example --member maths,KR,a.example --member law,KR,b.example:9000",
    );
    const { members } = JSON.parse(stdout) as { members: { name: string; port: number }[] };
    expect(members.map(({ name, port }) => `${name} ${port}`)).to.deep.equal([
      "library 8600",
      "maths 8610",
      "law 9000",
    ]);
  });

  for (const [words, said] of [
    ["campus", "No validator was given"],
    ["local --here 4", "cannot name a network"],
    ["campus --here 21", "to 20"],
    ["campus --here 4 --chain-id 11155111", "another chain's"],
    ["campus --member library,Korea,a.example", "two capital letters"],
    ["campus --member a,KR,a.example --member a,KR,b.example", "Two validators are called"],
    ["campus --member a,KR,a.example:8600 --member b,KR,a.example:8605", "share a host"],
    ["campus --here 1 --give 0xAaC1150Bc61897223441100421846B39f5E321aE=5", "a character is mistyped"],
  ] as const) {
    it(`refuses ${words}`, async () => {
      const { code, stdout, stderr } = await founding(words);
      expect(code).to.equal(2);
      expect(stdout + stderr).to.contain(said);
    });
  }
});
