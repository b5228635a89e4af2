/**
 * Completes `numpy-patches.ts`. Indices and counts have 32 bits, as compiled libraries expect; a script that asks for them
 * gets 64. If 32-bit arithmetic overflows all the same, the task fails (`numpy-flags.ts`).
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
    import numpy
    old, old_zipf = random.RandomState.randint, random.RandomState.zipf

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

    def unless_capped(result, args):
        if numpy.any(result == 2**31 - 1):
            fail("randomCount")
        return widened(result)

    def zipf(self, a, size=None):
        """numpy's algorithm. The compiled one rejects what exceeds 32 bits, which cuts off the tail."""
        if numpy.all(numpy.greater_equal(a, 3)) or not numpy.all(numpy.greater(a, 1)):  # no such tail, or an error
            return widened(old_zipf(self, a, size))
        if numpy.ndim(a):
            each = numpy.broadcast_to(a, numpy.shape(a) if size is None else size)
            return numpy.array([zipf(self, one) for one in each.flat], int).reshape(each.shape)
        drawn, filled, power = numpy.empty(() if size is None else size, int), 0, numpy.float64(a) - 1
        with numpy.errstate(all="ignore"):
            while filled < drawn.size:
                u, v = self.random_sample((drawn.size - filled, 2)).T
                x = numpy.floor((1 - u) ** (-1 / power))
                t, b = (1 + 1 / x) ** power, 2 ** power
                accepted = x[(x < 2.0**63) & (v * x * (t - 1) / (b - 1) <= t / b)]
                drawn.flat[filled:filled + len(accepted)] = accepted
                filled += len(accepted)
        return int(drawn) if size is None else drawn

    def tomaxint(self, size=None):
        drawn = old(self, 0, 2**64, size, "uint64") >> 1
        return int(drawn) if size is None else drawn.astype(int)

    counts = "binomial geometric hypergeometric logseries multinomial negative_binomial poisson"
    replace_methods(random.RandomState, randint=randint, zipf=zipf, tomaxint=tomaxint)
    widen_methods(random.RandomState, counts, unless_capped)
    widen_methods(random.RandomState, "random_integers")
    widen_methods(random.RandomState, "choice permutation", of_range)
    for name in "randint", "choice", "permutation", "random_integers", "zipf", *counts.split():
        setattr(random, name, getattr(random.mtrand._rand, name))
`;
