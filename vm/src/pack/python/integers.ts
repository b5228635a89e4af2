/** Numpy's own integer has 32 bits here. These common calls would refuse what they take where it has 64. */
export const INTEGERS = `
@after_import("numpy")
def counts(numpy):
    @instead(numpy, "repeat")
    def repeat(old, a, repeats, axis=None):
        if getattr(repeats, "dtype", None) == numpy.int64:
            repeats = numpy.asarray(repeats).astype(numpy.intp, casting="same_value")
        return old(a, repeats, axis)

@after_import("numpy.random")
def bounds(random):
    @instead(random, "randint")
    def randint(old, low, high=None, size=None, dtype=int):
        try:
            return old(low, high, size, dtype)
        except ValueError:
            if dtype is not int:
                raise
        drawn = old(low, high, size, "int64")
        return drawn if drawn.ndim else int(drawn)
`;
