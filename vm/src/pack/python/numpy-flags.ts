import { OVERFLOW_FLAG } from "./numpy-overflow.ts";
import { TODAY_FLAG } from "./numpy-today.ts";

/** Fails a task at its end if numpy's patched code has set one of its flags. Every task ends through `os._exit`. */
export const NUMPY_FLAGS = `
@after_import("numpy")
def check_flags_at_exit(numpy):
    def flag_at(address):
        class Flag:
            __array_interface__ = {"version": 3, "shape": (), "typestr": "|b1", "data": (address, True)}
        return numpy.asarray(Flag())

    flags = {"overflow": flag_at(${OVERFLOW_FLAG}), "date": flag_at(${TODAY_FLAG})}

    @instead(os, "_exit")
    def leave(old, status):
        for kind, flag in flags.items():
            if flag:
                fail(kind)
        old(status)
`;
