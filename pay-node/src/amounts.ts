export const max = (...amounts: bigint[]): bigint => amounts.reduce((a: bigint, b: bigint) => (a > b ? a : b));
export const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
export const sum = (amounts: Iterable<bigint>): bigint => [...amounts].reduce((a, b) => a + b, 0n);
