import { join } from "node:path";

/** Reads a number of epochs, and prints one line for each. */
export interface Simulation {
  readonly name: "c" | "numpy";
  readonly path: string;
}

export const LATTICE: Simulation = { name: "c", path: join(import.meta.dirname, "programs", "lattice.c") };
export const WEATHER: Simulation = { name: "numpy", path: join(import.meta.dirname, "programs", "weather.py") };
export const SIMULATIONS: readonly Simulation[] = [LATTICE, WEATHER];
