/**
 * Warns when a script reads today's date. `now()` also serves as a stopwatch, so it counts only in a function or module
 * that names a part of the calendar.
 */
export const TODAY = `
import _datetime, time
CALENDAR = frozenset("year month day days weekday isoweekday isocalendar strftime isoformat timedelta today".split())

def reads_date(caller):
    if not is_library(caller):
        warn("the script reads the current date, which is 1 January 2000 in every task; pass the date as an argument or input")

def watch_date(kind, name):
    old = vars(kind)[name]

    def method(cls, *args, **options):
        caller = sys._getframe(1)
        names = caller.f_code.co_names  # compiled code has no frame, so the caller must name the method
        is_dated = not CALENDAR.isdisjoint(names) or "date" in names and caller.f_globals.get("date") is not _datetime.date
        if name == "today" or is_dated and (name in names or "today" in names):
            reads_date(caller)
        return old(cls, *args, **options)

    method.__name__, method.__doc__ = name, old.__doc__
    replace_methods(kind, **{name: classmethod(method)})

watch_date(_datetime.date, "today")
watch_date(_datetime.datetime, "now")
watch_date(_datetime.datetime, "utcnow")

@instead(time, "strftime")
def strftime(old, *args):
    text = old(*args)
    if len(args) == 1 and any("%" + letter in args[0] for letter in "aAbBcdDFjmxyY"):
        reads_date(sys._getframe(2))
    return text
`;
