/** Whether an import names an entry point that only the packages of this repository may use. */
export const isInternal = (specifier: string): boolean => /^@conun\/[^/]+\/internal(\/|$)/.test(specifier);

/** Whether the API reference covers an entry point. The SDK's `/parts` are released, but serve only our own packages. */
export const isDocumented = (specifier: string): boolean => !isInternal(specifier) && !specifier.endsWith("/parts");
