export { PayNodeError, payNodeErrors } from "./errors.ts";
