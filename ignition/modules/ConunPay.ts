// A hub's lines, and lists that are paid: `pnpm contracts:pay`.
export { payModule as default } from "../../contracts/src/deploy/pay.ts";
