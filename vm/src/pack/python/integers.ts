import { WARNING_PREFIX } from "../warnings.ts";
import { OVERFLOW_FLAG } from "./numpy-patches.ts";

/**
 * Completes `numpy-patches.ts`. Indices and counts have 32 bits, as compiled libraries expect; a script that asks for them
 * gets 64. If 32-bit arithmetic overflows all the same, the task ends with a warning.
 */
export const INTEGERS = `
def widened(value):
    if type(value) is tuple:
        return tuple(map(widened, value))
    numpy = sys.modules["numpy"]
    return value.astype(numpy.int64) if isinstance(value, (numpy.ndarray, numpy.intp)) and value.dtype == numpy.intp else value

def narrowed(array):
    return array.astype("intp", casting="same_value") if array.dtype == "int64" else array

def widening(old, part=lambda result, args: widened(result), name=None):
    """Like old, but widens the result for a script. Compiled code has no frame, so a method must be named by its caller."""
    import functools

    @functools.wraps(old)
    def function(*args, **options):
        result, caller = old(*args, **options), sys._getframe(1)
        return result if is_library(caller) or name and name not in caller.f_code.co_names else part(result, args)
    return function

as_compiled = {}

def widen_functions(module, names, *part):
    for name in names.split():
        as_compiled[name] = getattr(module, name)
        setattr(module, name, widening(as_compiled[name], *part))

def replace_methods(kind, **methods):
    gc.get_referents(vars(kind))[0].update(methods)  # a compiled type refuses setattr
    sys._clear_internal_caches()

def widen_methods(kind, names, *part):
    replace_methods(kind, **{name: widening(getattr(kind, name), *part) for name in names.split()})

@after_import("numpy._core._type_aliases")
def default_integer(aliases):
    for names in aliases.allTypes, aliases.sctypeDict:
        for alias, name in ("int_", "int64"), ("int", "int64"), ("uint", "uint64"):
            if alias in names:
                names[alias] = names[name]

def narrow_for_compiled_modules(numpy):
    """Cython modules store what they get from numpy in buffers of intp, so their np keeps that as its default integer."""
    import _imp
    view = Module("numpy")
    vars(view).update(vars(numpy), **as_compiled, int_=numpy.intp, uint=numpy.uintp)

    def with_intp(old):
        return lambda *args, **options: old(
            *(numpy.intp if value is int else value for value in args),
            **{key: numpy.intp if value is int else value for key, value in options.items()})

    for name in "array asarray ascontiguousarray empty full ones zeros".split():
        setattr(view, name, with_intp(getattr(numpy, name)))
    view.arange = lambda *args, **options: numpy.arange(*args, **options) if options or len(args) > 3 else narrowed(numpy.arange(*args))

    @instead(_imp, "exec_builtin")
    def exec_builtin(old, module):
        status = old(module)
        if vars(module).get("np") is numpy and module.__name__.startswith(("scipy.", "sklearn.", "statsmodels.")):
            module.np = view
        return status

@after_import("numpy")
def indices(numpy):
    methods = "argmax argmin argpartition argsort nonzero searchsorted".split()
    replace_methods(numpy.ndarray, **{name: widening(getattr(numpy.ndarray, name), name=name) for name in methods})
    widen_functions(numpy, """argmax argmin argpartition argsort argwhere bincount count_nonzero digitize flatnonzero lexsort
        nanargmax nanargmin nonzero ravel_multi_index searchsorted tril_indices triu_indices unravel_index""")
    widen_functions(numpy, "where", lambda result, args: widened(result) if len(args) == 1 else result)
    widen_functions(numpy, "histogram", lambda result, args: (widened(result[0]), result[1]))
    widen_functions(numpy, "unique", lambda result, args: (result[0], *widened(result[1:])) if type(result) is tuple else result)

    narrow_for_compiled_modules(numpy)

    class Flag:
        __array_interface__ = {"version": 3, "shape": (), "typestr": "|b1", "data": (${OVERFLOW_FLAG}, True)}

    @atexit.register
    def report_overflow(flag=numpy.asarray(Flag())):
        if flag:
            os.write(2, b"\\n${WARNING_PREFIX}a 32-bit integer array overflowed in numpy. Indices (np.intp) and np.long have "
                        b"32 bits here, and 64 on most machines; convert them with .astype(np.int64)\\n")

@after_import("pandas.core.internals.managers")
def column_places(managers):
    old = managers.BlockManager._insert_update_blklocs_and_blknos

    def update(self, loc):
        old(self, loc)
        self._blklocs, self._blknos = narrowed(self._blklocs), narrowed(self._blknos)

    managers.BlockManager._insert_update_blklocs_and_blknos = update

@after_import("scipy.signal._peak_finding")
def peaks(module):
    instead(module, "_arg_peaks_as_expected")(lambda old, value: old(narrowed(module.np.asarray(value))))

@after_import("numpy.random")
def legacy_generator(random):
    old = random.RandomState.randint

    def randint(self, low, high=None, size=None, dtype=int):
        try:
            drawn = old(self, low, high, size, dtype)
        except ValueError:
            if dtype is not int:
                raise
            drawn = old(self, low, high, size, "int64")
            return drawn if drawn.ndim else int(drawn)
        return drawn if dtype is not int or is_library(sys._getframe(1)) else widened(drawn)

    def of_range(result, args):
        return result if len(args) > 1 and getattr(args[1], "ndim", 0) else widened(result)

    counts = "binomial geometric hypergeometric logseries multinomial negative_binomial poisson random_integers zipf"
    replace_methods(random.RandomState, randint=randint)
    widen_methods(random.RandomState, counts)
    widen_methods(random.RandomState, "choice permutation", of_range)
    for name in "randint", "choice", "permutation", *counts.split():
        setattr(random, name, getattr(random.mtrand._rand, name))
`;
