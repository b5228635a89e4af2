import { expect } from "chai";
import { dataOf, describeRecipe } from "./support/recipes.ts";

describeRecipe("vina", (open) => {
  it("scores a ligand of 60 atoms in the memory that workers allow", async () => {
    const run = await open(dataOf("vina"));
    const atoms = Array.from({ length: 60 }, (_, n) => {
      const place = [1.5 * (n % 10), 3 * Math.floor(n / 10), 4].map((one) => one.toFixed(3).padStart(8)).join("");
      return `ATOM  ${`${n + 1}`.padStart(5)}  C   UNL A   1    ${place}  1.00  0.00     0.000 C `;
    });
    const ligand = ["ROOT", ...atoms, "ENDROOT", "TORSDOF 0"].join("\n");
    const { code, printed, said } = await run(ligand, "--score_only", "--autobox");
    expect(code, said).to.equal(0);
    expect(printed).to.match(/^affinity -\d/);
  });
});
