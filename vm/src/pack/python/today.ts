/**
 * Fails a task whose script uses today's date. `datetime.now()` also serves as a stopwatch, so it gives a `Now`, which fails
 * only when its date or hour is used outside a log line. Libraries and packages may stamp their logs and files.
 */
export const TODAY = `
import _datetime, time
Date, DateTime = _datetime.date, _datetime.datetime
from_timestamp, distributions = DateTime.fromtimestamp, None

def is_foreign(frame):
    """Whether code is of the library, or of a package that was installed beside the script."""
    global distributions
    if is_library(frame):
        return True
    if distributions is None:
        distributions = {name.partition("-")[0].lower() for name in posix.listdir("/") if name.endswith(".dist-info")}
    return str(frame.f_globals.get("__name__")).partition(".")[0].lower() in distributions

def is_for_script(frame):
    """Whether the script asks for the date: by itself, or by calling a function such as arrow.now."""
    called = None
    while frame and is_foreign(frame):
        called, frame = frame.f_code.co_name, frame.f_back
    return frame is not None and called in (None, "now", "utcnow", "today")

def fail_for_date(*args, **options):
    fail("date")

def require_logged():
    frame = sys._getframe()
    while frame and is_foreign(frame):
        frame = frame.f_back
    if not (frame and is_only_logged(frame)):
        fail("date")

def for_logs(name):
    """A method or field of Now that shows the date."""
    def get(self):
        require_logged()
        return getattr(DateTime.combine(DateTime.date(self), DateTime.timetz(self)), name)
    return (lambda self, *args, **options: get(self)(*args, **options)) if callable(getattr(DateTime, name)) else property(get)

def shows_date(form):
    return any(part.lstrip("-_0^#EO")[:1] in tuple("aAbBcCdDeFgGhHIjklmprRsTuUVwWxXyY") for part in form.replace("%%", "").split("%")[1:])

def among_readings(name, *others):
    old = getattr(DateTime, name)
    return lambda self, other: old(self, other) if isinstance(other, (Now, *others)) else fail("date")

class Now(DateTime):
    year, month, day, hour, date, time = map(for_logs, ("year", "month", "day", "hour", "date", "time"))
    ctime, isoformat, __str__, __repr__ = map(for_logs, ("ctime", "isoformat", "__str__", "__repr__"))
    weekday = isoweekday = isocalendar = toordinal = timetuple = utctimetuple = __reduce__ = __reduce_ex__ = fail_for_date
    __lt__, __le__, __gt__, __ge__, __rsub__ = map(among_readings, ("__lt__", "__le__", "__gt__", "__ge__", "__rsub__"))
    __sub__ = among_readings("__sub__", _datetime.timedelta)

    def strftime(self, format):
        return for_logs("strftime")(self, format) if shows_date(format) else self.timetz().strftime(format)

    def __deepcopy__(self, memo=None):
        return self
    __copy__ = __deepcopy__

def as_now(kind, moment):
    return Now.combine(moment.date(), moment.timetz()) if kind is DateTime else fail("date")

def replace_class_method(kind, name, method):
    method.__name__, method.__doc__ = name, vars(kind)[name].__doc__
    replace_methods(kind, **{name: classmethod(method)})

def watch_present(kind, name):
    old = vars(kind)[name]

    def method(cls, *args, **options):
        moment, caller = old(cls, *args, **options), sys._getframe(1)
        if not is_for_script(caller):
            return moment
        if cls is not DateTime:
            require_logged()
            return moment
        microseconds = (machine_time() + added_nanoseconds(caller, 1000 // TICK)) // 1000
        return as_now(cls, from_timestamp(microseconds / 1e6, moment.tzinfo))

    replace_class_method(kind, name, method)

for kind, name in (Date, "today"), (DateTime, "now"), (DateTime, "utcnow"):
    watch_present(kind, name)

def is_reading(seconds):
    """Whether a timestamp lies between the script's first and last read of a clock."""
    return first_reading and type(seconds) in (int, float, Reading) and first_reading // 10**9 <= float(seconds) <= last_reading / 1e9 + 0.001

def watch_conversion(kind, name):
    old = vars(kind)[name]

    def method(cls, *args, **options):
        moment = old(cls, *args, **options)
        is_now = first_reading and args and is_reading(args[0]) and is_for_script(sys._getframe(1))
        return as_now(cls, moment) if is_now else moment

    replace_class_method(kind, name, method)

for kind, name in (Date, "fromtimestamp"), (DateTime, "fromtimestamp"), (DateTime, "utcfromtimestamp"):
    watch_conversion(kind, name)

class NowFields(tuple):
    """What time.localtime() gives. time.strftime accepts it."""
    tm_year = tm_mon = tm_mday = tm_hour = tm_wday = tm_yday = property(fail_for_date)
    __getitem__ = __iter__ = __repr__ = __reduce_ex__ = fail_for_date
    tm_min = property(lambda self: tuple.__getitem__(self, 4))
    tm_sec = property(lambda self: tuple.__getitem__(self, 5))
    tm_isdst, tm_gmtoff, tm_zone = 0, 0, "UTC"

def means_now(moment):
    """Whether the script passes the present to a function of time, for which that is also the default."""
    return (moment is None or type(moment) is NowFields or is_reading(moment)) and is_for_script(sys._getframe(3))

for name in "localtime", "gmtime":
    instead(time, name)(lambda old, moment=None: NowFields(old(moment)) if means_now(moment) else old(moment))

def moment_text(old, *args):
    if means_now(args[0] if args else None):
        require_logged()
    return old(*args)

for name in "ctime", "asctime":
    instead(time, name)(moment_text)

@instead(time, "strftime")
def strftime(old, form, *args):
    text = old(form, *args)
    if means_now(args[0] if args else None) and shows_date(form):
        require_logged()
    return text
`;

/** Compiled code of pandas reads a date without asking its object, and knows the words "now" and "today". */
export const PANDAS_TODAY = `
def is_present(value):
    return type(value) is Now or type(value) is str and value in ("now", "today")

@after_import("pandas")
def timestamps(pandas):
    old = pandas.Timestamp.__new__

    def new(cls, *args, **options):
        return fail("date") if args and is_present(args[0]) else old(cls, *args, **options)

    pandas.Timestamp.__new__ = staticmethod(new)
    replace_methods(pandas.Timestamp, **dict.fromkeys(("now", "utcnow", "today"), classmethod(fail_for_date)))

    @instead(pandas, "to_datetime")
    def to_datetime(old, arg, *args, **options):
        return fail("date") if is_present(arg) else old(arg, *args, **options)
`;
