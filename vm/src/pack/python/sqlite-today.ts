/** Fails a task whose SQL asks for the present. A column's default may stamp rows, as libraries may stamp their files. */
export const SQLITE_TODAY = String.raw`
import _imp, _weakref
SQLITE_FUNCTION = 31
SQL_DATE_FUNCTIONS = "date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff"
SQL_PRESENT_WORDS = "current_date", "current_time", "current_timestamp"
# No argument, only a format, or 'now' as the first or second argument.
SQL_PRESENT_ARGUMENTS = r"""\s*\(\s*(\)|'%[^']*'\s*\)|('[^']*'\s*,\s*)?['"]now['"])"""
SQL_PRESENT = rf"(?i)\b({'|'.join(SQL_DATE_FUNCTIONS)}){SQL_PRESENT_ARGUMENTS}|\b({'|'.join(SQL_PRESENT_WORDS)})\b"

def watch_statement(sql):
    import re
    if re.search(SQL_PRESENT, sql) and not re.match(r"(?i)\s*(create|alter)\s", sql):
        fail("date")

def watch_connection(connection):
    """Only a connection that uses a date function pays for the search of its statements."""
    held = _weakref.ref(connection)

    def authorize(action, table, name, *rest):
        if action == SQLITE_FUNCTION and name in SQL_DATE_FUNCTIONS + SQL_PRESENT_WORDS:
            held().set_trace_callback(watch_statement)
        return 0

    connection.set_authorizer(authorize)
    return connection

@instead(_imp, "exec_builtin")
def exec_builtin(old, module):
    status = old(module)
    if module.__name__ == "_sqlite3":
        # A strong reference would keep the connection open, and only a subclass allows a weak one.
        Connection = type("Connection", (module.Connection,), {"__module__": "sqlite3"})

        @instead(module, "connect")
        def connect(old, *args, **options):
            if "factory" in options or len(args) > 5:
                return old(*args, **options)
            return watch_connection(old(*args, factory=Connection, **options))
    return status
`;
