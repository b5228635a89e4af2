/** Seconds below which a number is taken for a duration, and above which for "never": 1973 and 2286 as Unix times. */
const DATES = { from: 1e8, to: 1e10 } as const;

/** `time.time()` gives the script a `Reading`, which fails the task when it is compared with a date, or one is subtracted. */
export const TIMESTAMPS = `
def is_date(value):
    """Whether a number is a Unix time that does not follow from the script's own readings."""
    is_plain = isinstance(value, (int, float)) and type(value) is not Reading
    is_in_range = is_plain and ${DATES.from} <= abs(value) < ${DATES.to}
    return is_in_range and not first_reading / 1e9 - 86_400 <= value <= last_reading / 1e9 + 366 * 86_400

def unless_date(old):
    def method(self, other):
        return fail("date") if is_date(other) and not is_foreign(sys._getframe(1)) else old(self, other)
    return method

def moved(seconds):
    return Reading(seconds) if seconds is not NotImplemented and seconds >= ${DATES.from} else seconds

class Reading(float):
    __slots__ = ()
    __lt__, __le__, __gt__, __ge__ = map(unless_date, (float.__lt__, float.__le__, float.__gt__, float.__ge__))
    __sub__ = unless_date(lambda self, other: moved(float.__sub__(self, other)))
    __rsub__ = unless_date(float.__rsub__)
    __add__ = __radd__ = lambda self, other: moved(float.__add__(self, other))

    def __reduce_ex__(self, protocol):
        return float, (float(self),)

time.time.kind = Reading  # for the Python client, which returns it as a float
`;
