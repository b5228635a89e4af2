import { describeRecipe } from "./support/recipes.ts";

describeRecipe("highs");
