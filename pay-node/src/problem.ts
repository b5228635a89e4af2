import type { PaymentHeaders } from "./seller/types.ts";

/** Why a request gets no result, as its caller is told. */
export class Problem extends Error {
  readonly status: number;
  readonly #code: string;
  readonly headers: PaymentHeaders;

  constructor(status: number, code: string, message: string, headers: PaymentHeaders = {}) {
    super(message);
    this.status = status;
    this.#code = code;
    this.headers = headers;
  }

  answer(): Response {
    const error = { code: this.#code, message: this.message };
    return Response.json({ error }, { status: this.status, headers: this.headers });
  }
}

/** Nothing is held of a request that is told to come back. */
export const comeBack = (seconds: number, code: string, message: string): Problem =>
  new Problem(503, code, message, { "retry-after": String(seconds) });

/** Whether reading a body failed because its client went away, which is not the operator's problem. */
export const isDisconnect = (error: unknown): boolean => Object(error).code === "ECONNRESET";
