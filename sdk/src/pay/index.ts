export { PayContract, payAddresses } from "./contract.ts";
export { type PayErrorCode, payError, payErrors } from "./errors.ts";
export * from "./lists/index.ts";
export { formatAmount, getPayToken, type PayToken, parseAmount, signTokenPermit, tokenContract } from "./token.ts";
