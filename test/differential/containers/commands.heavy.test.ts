import { COMPUTATIONS, cellsOf, describeCells } from "./compare.ts";

describeCells(cellsOf(COMPUTATIONS.filter(({ language }) => language === "c" || language === "javascript")));
