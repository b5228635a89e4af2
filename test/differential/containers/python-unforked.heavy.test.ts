import { cellsOf, describeCells, isForked, SURROUNDINGS } from "./compare.ts";

const programs = SURROUNDINGS.filter(({ language }) => language === "python");

describeCells(cellsOf(programs).filter((cell) => !isForked(cell)));
