// What the other packages of this repository share. It is not offered to users, and can change in any release.

export type { Quote } from "./buyer/options.ts";
export { PayNodeError, payNodeErrors } from "./errors.ts";
export type { Earnings } from "./gateway/gateway.ts";
export type { HubEvent, HubToken } from "./hub/settings.ts";
export type { Catalogue } from "./shop/catalogue.ts";
export { type Office, reachShop } from "./shop/office.ts";
export type { ShopOrder } from "./shop/purchases.ts";
