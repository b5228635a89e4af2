import { cellsOf, describeCells, SURROUNDINGS } from "./compare.ts";

describeCells(cellsOf(SURROUNDINGS.filter(({ language }) => language === "python")));
