// The history's composition root. The history decodes the events of every contract, including those of governance.
export { useEconomy } from "../economy/abis.ts";
