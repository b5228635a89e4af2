import { isBuilt, recipes } from "@conun/sdk/node";
import type { Context } from "../../globals.ts";
import { aboutCon } from "../../output/money.ts";
import { pairs } from "../../output/output.ts";
import { usualPrice } from "./price.ts";

/** `conun program list`: the programs that are known by name, and what they cost. */
export async function listCommand({ out }: Context): Promise<void> {
  const programs = await Promise.all(
    recipes().map(async (recipe) => {
      const { name, about, licence, example, buildMinutes, cost, sources, file } = recipe;
      const sourceBytes = [...sources, ...(file?.default?.files ?? [])].reduce((sum, { bytes }) => sum + bytes, 0);
      const price = usualPrice(BigInt(cost.steps));
      return {
        name,
        about,
        licence,
        example,
        built: await isBuilt(recipe),
        buildMinutes,
        sourceBytes,
        cost: { ...cost, price },
      };
    }),
  );
  const texts = programs.map(({ name, about, licence, example, built, buildMinutes, sourceBytes, cost }) =>
    pairs([
      [name, about],
      ["  licence", licence],
      ["  costs", `about ${aboutCon(cost.price)} for ${cost.of}, at typical prices`],
      [
        "  here",
        built
          ? "built"
          : `built on first use: ${Math.ceil(sourceBytes / 1e6)} MB to download, ${buildMinutes} min on one core`,
      ],
      ["  try", example],
    ]),
  );
  out.result({ ok: true, programs }, texts.join("\n\n"));
}
