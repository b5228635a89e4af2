import { COMPUTATIONS, cellsOf, describeCells, isForked } from "./compare.ts";

const programs = COMPUTATIONS.filter(({ language }) => language === "python");

describeCells(cellsOf(programs).filter(isForked));
