/** What things cost the café. A short batch pays five times its gas, and a twentieth of it when gas is dear. */
export const PRICES = {
  gasGwei: 2,
  coinsPerCon: 0.002,
  /** USD. */
  con: 0.03,
  perKwh: 0.095,
  /** Of a seat's one core. */
  watts: 10.5,
} as const;

/** The same as tables of a worker's configuration. */
export const PRICE_TABLES = {
  watch: [`coins_per_con = "${PRICES.coinsPerCon}"`],
  cost: [`con_price = "${PRICES.con} USD"`, `per_kwh = "${PRICES.perKwh} USD"`, `watts = ${PRICES.watts}`],
} as const;
