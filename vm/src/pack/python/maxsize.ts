/**
 * Scripts use `sys.maxsize` as "larger than anything", so they get its 64-bit value. The library gets the real one, since it
 * derives the size of a pointer from it.
 */
export const MAXSIZE = `
import _csv

def is_library(frame):
    names = frame.f_globals
    if names is globals():
        return True
    if file := names.get("__file__"):
        return str(file).startswith("/usr/")
    return str(names.get("__name__")).partition(".")[0] in sys.stdlib_module_names

real_maxsize = vars(sys).pop("maxsize")

def sys_attribute(name):
    if name == "maxsize":
        return real_maxsize if is_library(sys._getframe().f_back or sys._getframe()) else 2**63 - 1
    if name == "__all__":
        return [name for name in vars(sys) if name[0] != "_"] + ["maxsize"]
    raise AttributeError(f"module 'sys' has no attribute {name!r}")

sys.__getattr__ = sys_attribute

@instead(_csv, "field_size_limit")
def field_size_limit(old, new_limit=None):
    return old() if new_limit is None else old(min(new_limit, real_maxsize))
`;
