import { STACK_KIB } from "../../vm/src/pool/isolation.ts";
import { stackReserveOffset } from "../../vm/src/pool/stack-reserve.ts";

const MIB = 2 ** 20;
/** How far after the stack's size the header says where the signature is, and how long. */
const SIGNATURE_ENTRY_AFTER = 72;

/**
 * Node for Windows as the start of our executable. It gets the stack that deep programs need, which other systems grant
 * when a process starts. It loses Node's signature, which would be broken afterwards and in the way of another one.
 */
export function preparedForWindows(node: Buffer): Buffer {
  const program = Buffer.from(node);
  const stackAt = stackReserveOffset(program);
  program.writeBigUInt64LE(BigInt(Math.ceil((STACK_KIB.process * 1024) / MIB) * MIB), stackAt);
  const entryAt = stackAt + SIGNATURE_ENTRY_AFTER;
  const signatureAt = program.readUInt32LE(entryAt);
  program.fill(0, entryAt, entryAt + 8);
  return signatureAt === 0 ? program : program.subarray(0, signatureAt);
}
