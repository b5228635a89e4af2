import { expect } from "chai";

/** The message with which something fails, as it has to, with this code. */
export async function refusalOf(code: string, work: () => Promise<unknown>): Promise<string> {
  const error = await work().then(
    () => expect.fail(`it is not refused with ${code}`),
    (thrown: Error & { readonly code?: string }) => thrown,
  );
  expect(error.code, error.stack).to.equal(code);
  return error.message;
}
