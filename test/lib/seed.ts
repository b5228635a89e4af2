import * as fc from "fast-check";

/**
 * Property tests start from one seed, so that a run can be repeated and a change is judged by what it changed. The
 * runs of `test:due` and `test:all` look further: they set `CONUN_SEED` to a random number, and print it.
 */
const wanted = process.env.CONUN_SEED ?? "20260101";

if (wanted !== "random") {
  const seed = Number(wanted);
  if (!Number.isSafeInteger(seed)) throw new Error(`CONUN_SEED is "${wanted}": set a number, or "random".`);
  fc.configureGlobal({ seed });
}
