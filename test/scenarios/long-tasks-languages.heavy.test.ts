import { con } from "@conun/sdk";
import { expect } from "chai";
import { longTaskUser, QUICK, SHORTEST } from "../lib/long-tasks.ts";
import { describeScenarios } from "../lib/scenario.ts";

describeScenarios("long tasks in each language", con("1"), (stage) => {
  const { file, json } = longTaskUser(stage);

  const sumOf = (turns: number): string => {
    let sum = 0;
    for (let i = 0; i < turns; i++) sum = (sum * 31 + i) % 1_000_003;
    return `start\n${sum}\n`;
  };
  for (const [name, turns, source] of [
    [
      "sum.cpp",
      120_000_000,
      `#include <iostream>
      int main() {
        long long turns, sum = 0;
        std::cin >> turns;
        std::cout << "start" << std::endl;
        try {
          for (long long i = 0; i < turns; i++) sum = (sum * 31 + i) % 1000003;
          throw sum;
        } catch (long long found) { std::cout << found << std::endl; }
      }`,
    ],
    [
      "sum.js",
      600_000,
      `const turns = Number(require("node:fs").readFileSync(0, "utf8"));
      console.log("start");
      let sum = 0;
      for (let i = 0; i < turns; i++) sum = (sum * 31 + i) % 1000003;
      console.log(sum);`,
    ],
    [
      "sum.py",
      5_000_000,
      'turns, total = int(input()), 0\nprint("start")\nfor i in range(turns):\n    total = (total * 31 + i) % 1000003\nprint(total)\n',
    ],
  ] as const) {
    it(`${name} goes on from its checkpoints`, async function () {
      this.timeout(600_000);
      const task = [file(name, source), "--input", file("turns", String(turns))];
      const result = await json(["job", "run", ...task, "--budget", "1", ...SHORTEST, ...QUICK, "--check", "0"]);
      expect(result.segments).to.be.above(1);
      expect(Buffer.from(result.output.slice(2), "hex").toString()).to.equal(sumOf(turns));
    });
  }
});
