/** A random number from 0 to below 1 that no worker can predict. */
export const secret = (): number => (crypto.getRandomValues(new Uint32Array(1))[0] as number) / 2 ** 32;
