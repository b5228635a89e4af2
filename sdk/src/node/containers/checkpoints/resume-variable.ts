/**
 * Only a run that resumes from /checkpoint has this variable: a random value in the form of `CONUN_SEED`. Generators that the
 * program has not seeded itself are seeded from it, because the task's own seed would repeat the numbers of its first run.
 */
export const RESUME_VARIABLE = "CONUN_RESUME_SEED";
