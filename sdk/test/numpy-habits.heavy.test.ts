// Fetches Python with numpy. What is expected is what CPython 3.11 gives on x86-64.
import { expect } from "chai";
import { useScripts } from "./support/science.ts";

const HABITS = `[12, 6] [8] 1 []
[[4], 'ZeroDivisionError'] False 2
[5]
2 [1, 2]
[3, 2] [3] 2 ZeroDivisionError
[3, 2] [3] 3 ZeroDivisionError
['prices.csv'] ['more/old.csv', 'prices.csv', 'results/new.csv'] True
3 True
2020-06-01 13:00:00+09:00
1791095845 [309238136575 589709028043] [7 8 8]
`;

describe("scripts with numpy keep their habits:", function () {
  this.timeout(900_000);
  const read = useScripts(["habits.py", "windows.py"]);

  it("pools, folders, clocks and large integers", async () => {
    expect(await read("habits.py", String)).to.deep.equal({ stdout: HABITS, "results/new.csv": "1" });
  });

  it("what a window would show last comes back, also where a function imports pyplot", async () => {
    const widths = await read("windows.py", (png) => png.readUInt32BE(16));
    expect(widths).to.deep.equal({ "figure-1.png": 100, "figure-2.png": 200, "figure-3.png": 300, "image-1.png": 4 });
  });
});
