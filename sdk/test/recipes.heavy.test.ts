import { existsSync } from "node:fs";
import { recipes } from "@conun/sdk/node";
import { describeRecipe } from "./support/recipes.ts";

// A recipe that takes long to build has a file of its own.
for (const { name } of recipes()) {
  if (!existsSync(new URL(`recipe-${name}.heavy.test.ts`, import.meta.url))) describeRecipe(name);
}
