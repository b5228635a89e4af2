/**
 * Stands for `@adraffy/ens-normalize`, whose tables are a quarter of what ethers needs to read a chain. The app takes
 * addresses, and no names of the Ethereum Name Service.
 */
export function ens_normalize(name: string): never {
  throw new TypeError(`"${name}" is no address.`);
}
