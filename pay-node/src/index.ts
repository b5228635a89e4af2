export type { PayerOptions } from "./buyer/options.ts";
export { createPayer, type Payer } from "./buyer/payer.ts";
export { type Gateway, type GatewayOptions, startGateway } from "./gateway/gateway.ts";
export { type Hub, startHub } from "./hub/hub.ts";
export type { HubOptions } from "./hub/settings.ts";
export { type Shop, type ShopOptions, startShop } from "./shop/shop.ts";
