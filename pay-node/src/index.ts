export type { PayerOptions, Quote } from "./buyer/options.ts";
export { createPayer, type Payer } from "./buyer/payer.ts";
export { PayNodeError, payNodeErrors } from "./errors.ts";
export { type Earnings, type Gateway, type GatewayOptions, startGateway } from "./gateway/gateway.ts";
export { type Hub, startHub } from "./hub/hub.ts";
export type { HubEvent, HubOptions, HubToken } from "./hub/settings.ts";
