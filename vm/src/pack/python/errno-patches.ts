/**
 * WASI numbers its errors differently from Linux. C code keeps WASI's numbers, and these patches change the three functions
 * of CPython where a number enters or leaves an `OSError`.
 */
import { Op } from "../../wasm/opcodes.ts";
import { I32, VOID } from "../../wasm/types.ts";
import type { Writer } from "../../wasm/writer.ts";
import type { Instruction, Patch } from "../patch.ts";
import { LINUX_ERRORS } from "./linux-errors.ts";

/** Linux's names for WASI's errors from 1 on. The last is `ENOTCAPABLE`, which Linux lacks. */
const WASI_ERRORS =
  `E2BIG EACCES EADDRINUSE EADDRNOTAVAIL EAFNOSUPPORT EAGAIN EALREADY EBADF EBADMSG EBUSY ECANCELED ECHILD ECONNABORTED
  ECONNREFUSED ECONNRESET EDEADLOCK EDESTADDRREQ EDOM EDQUOT EEXIST EFAULT EFBIG EHOSTUNREACH EIDRM EILSEQ EINPROGRESS
  EINTR EINVAL EIO EISCONN EISDIR ELOOP EMFILE EMLINK EMSGSIZE EMULTIHOP ENAMETOOLONG ENETDOWN ENETRESET ENETUNREACH
  ENFILE ENOBUFS ENODEV ENOENT ENOEXEC ENOLCK ENOLINK ENOMEM ENOMSG ENOPROTOOPT ENOSPC ENOSYS ENOTCONN ENOTDIR
  ENOTEMPTY ENOTRECOVERABLE ENOTSOCK ENOTSUP ENOTTY ENXIO EOVERFLOW EOWNERDEAD EPERM EPIPE EPROTO EPROTONOSUPPORT
  EPROTOTYPE ERANGE EROFS ESPIPE ESRCH ESTALE ETIMEDOUT ETXTBSY EXDEV EACCES`.split(/\s+/);

/** WASI's numbers of the errors that have a subclass of `OSError`. CPython lists `EAGAIN` under two names. */
const WITH_SUBCLASS = [2, 6, 7, 12, 13, 14, 15, 20, 26, 27, 31, 44, 54, 63, 64, 71, 73, 76];
const [EAGAIN, EINTR] = [6, 27];

const STACK_POINTER = 0;
/** Room on the stack for the longest message. */
const MESSAGE_BYTES = 64;

/** Where an engine has these things. Functions are given by their indices, because only one engine has their names. */
export interface ErrnoPlaces {
  /** The address of C's `errno`. */
  readonly errno: number;
  readonly strerror: number;
  /** `PyErr_SetFromErrnoWithFilenameObjects`, which makes the exception of each failed system call. */
  readonly setFromErrno: number;
  /** `_PyExc_InitState`, or the function into which it is inlined. It lists the subclass for each number. */
  readonly initState: number;
  /** The instructions that follow each number in that list. */
  readonly afterNumber: readonly Instruction[];
  /** `_PyIO_trap_eintr`, which decides from an exception's number whether to try again. */
  readonly trapEintr: number;
}

function linuxError(wasi: number): { readonly number: number; readonly message: string } {
  const line = new RegExp(`^(\\d+) ${WASI_ERRORS[wasi - 1]} (.+)$`, "m");
  const [, digits, message] = line.exec(LINUX_ERRORS) as RegExpExecArray;
  return { number: Number(digits), message: message as string };
}

/** Writes a C string to the address in a local. */
function storeText(out: Writer, local: number, text: string): void {
  const bytes = new Uint8Array(MESSAGE_BYTES);
  const { written } = new TextEncoder().encodeInto(text, bytes);
  const words = new DataView(bytes.buffer);
  for (let offset = 0; offset <= written; offset += 4) {
    out.get(local).i32(words.getInt32(offset, true)).op(Op.i32Store, 2, offset);
  }
}

function moveStackPointer(out: Writer, bytes: number): void {
  out.indexed(Op.globalGet, STACK_POINTER).i32(bytes).op(Op.i32Add).indexed(Op.globalSet, STACK_POINTER);
}

/** `errno` has Linux's number until the function has read it and asks for the message. */
const translatesErrno = ({ errno, strerror, setFromErrno }: ErrnoPlaces): Patch => ({
  func: setFromErrno,
  locals: [{ count: 2, type: I32 }],
  prologue: (out, { firstLocal }) => {
    const [original, text] = [firstLocal, firstLocal + 1];
    moveStackPointer(out, -MESSAGE_BYTES);
    out.i32(errno).op(Op.i32Load, 2, 0).set(original);
    for (let wasi = 1; wasi <= WASI_ERRORS.length; wasi++) {
      const { number, message } = linuxError(wasi);
      out.get(original).i32(wasi).op(Op.i32Eq, Op.if, VOID);
      out.i32(errno).i32(number).op(Op.i32Store, 2, 0);
      out.indexed(Op.globalGet, STACK_POINTER).set(text);
      storeText(out, text, message);
      out.op(Op.end);
    }
  },
  replace: [
    {
      find: [[Op.call, strerror]],
      write: (out, { firstLocal }) => {
        const [original, text] = [firstLocal, firstLocal + 1];
        // A number that WASI does not define keeps the C library's message.
        out.call(strerror).get(text).get(text).op(Op.i32Eqz, Op.select);
        out.i32(errno).get(original).op(Op.i32Store, 2, 0);
      },
    },
  ],
  epilogue: (out) => moveStackPointer(out, MESSAGE_BYTES),
});

export const errnoPatches = (places: ErrnoPlaces): Patch[] => [
  translatesErrno(places),
  {
    func: places.initState,
    replace: WITH_SUBCLASS.map((wasi) => ({
      find: [[Op.i32Const, wasi], ...places.afterNumber],
      count: wasi === EAGAIN ? 2 : 1,
      write: (out) => out.i32(linuxError(wasi).number),
    })),
  },
  {
    // WASI's `EINTR` is Linux's `EFBIG`, so a write to a file that is too large would be repeated forever.
    func: places.trapEintr,
    replace: [{ find: [[Op.i32Const, EINTR]], write: (out) => out.i32(linuxError(EINTR).number) }],
  },
];
