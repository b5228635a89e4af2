// All pages turn steps into time and prices into those of an hour as the SDK does; they call a thread a core.
export { pricePerHour as pricePerCoreHour, threadSeconds as coreSeconds } from "@conun/sdk/protocol";
