/** `full` if `CONUN_SEED` is set, as by `test:due`, and otherwise `usual`: how many generated cases a test tries. */
export const volume = <T>(usual: T, full: T): T => (process.env.CONUN_SEED === undefined ? usual : full);
