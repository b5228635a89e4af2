import { COMPUTATIONS, cellsOf, describeCells, isForked, SURROUNDINGS } from "./compare.ts";

const programs = [...SURROUNDINGS, ...COMPUTATIONS].filter(
  ({ language }) => language === "numpy" || language === "pandas",
);

describeCells(cellsOf(programs).filter((cell) => !isForked(cell)));
