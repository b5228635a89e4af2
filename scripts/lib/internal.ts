/** Whether an import names an entry point that only the packages of this repository may use. */
export const isInternal = (specifier: string): boolean => /^@conun\/[^/]+\/internal(\/|$)/.test(specifier);
