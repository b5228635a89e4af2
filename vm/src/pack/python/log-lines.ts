/**
 * Tells from the bytecode whether the value that a script is computing goes only into a log line, which is no part of the result.
 * An instruction uses a value if its span in the source contains the value's span.
 */
export const LOG_LINES = `
FORMATTING = "FORMAT", "CONVERT_VALUE", "BUILD_STRING", "BUILD_TUPLE", "BINARY", "LOAD_ATTR"
CALL_PARTS = "LOAD_CONST", "PUSH_NULL", "KW_NAMES"
LOG_METHODS = "debug", "info", "warning", "error", "exception", "critical", "log"
receivers = {}

def span_of(instruction):
    line, last_line, column, last_column = (one or 0 for one in instruction.positions)
    return (line, column), (last_line, last_column)

def contains(outer, inner):
    (start, end), (inner_start, inner_end) = span_of(outer), span_of(inner)
    return start <= inner_start and inner_end <= end

def names_in(instruction):
    return instruction.argval if type(instruction.argval) is tuple else (instruction.argval,)

def dotted_names(code):
    """Such as ["sys", "stderr"], in their order. A constant counts as None."""
    chains = []
    for one in code:
        if one.opname == "LOAD_ATTR" and chains:
            chains[-1].append(one.argval)
        elif one.opname.startswith("LOAD"):
            chains += [[None]] if one.opname == "LOAD_CONST" else [[name] for name in names_in(one)]
    return chains or [[None]]

def call_at(code, index):
    """The names in a call, of which the first is the function's, and whether it has the argument file."""
    names = dotted_names(one for one in code[:index] if contains(code[index], one))
    return names, code[index - 1].opname in ("LOAD_CONST", "KW_NAMES") and "file" in names_in(code[index - 1])

def receiving_calls(code, index, follows_variable=True):
    """The calls that get an instruction's value after it was formatted. There are none if it has any other use."""
    users = [at for at in range(index + 1, len(code)) if contains(code[at], code[index]) and code[at].opname not in CALL_PARTS]
    for later in users:
        if code[later].opname in ("CALL", "CALL_KW"):
            call = call_at(code, later)
            is_own_method = span_of(code[later])[0] == span_of(code[index])[0]
            if not is_own_method and call[0][0] not in (["str"], ["repr"], ["format"], [None, "format"]):
                return [call]
        elif not code[later].opname.startswith(FORMATTING):
            break
        index = later
    if not (follows_variable and code[index + 1].opname == "STORE_FAST"):
        return []
    loads = [at for at, one in enumerate(code) if "LOAD" in one.opname and "FAST" in one.opname and code[index + 1].argval in names_in(one)]
    uses = [receiving_calls(code, at, False) for at in loads]
    return sum(uses, []) if all(uses) else []

def value_of(names, frame):
    scopes = frame.f_locals, frame.f_globals, frame.f_builtins
    value = next((scope[names[0]] for scope in scopes if names[0] in scope), None)
    for name in names[1:]:
        value = getattr(value, name, None)
    return value

def is_log_stream(stream):
    """The Python client marks its standard output, which it only shows."""
    is_file = isinstance(stream, sys.modules["_io"]._IOBase)
    return is_file and (getattr(stream, "name", None) == "<stderr>" or hasattr(stream, "is_log"))

def is_log_call(frame, names, has_file):
    *path, function = names[0]
    if names[0] == ["print"] and value_of(["print"], frame) is print:
        files = [value_of(one, frame) for one in names if len(one) == 1 or one[-1] == "stderr"]
        return any(map(is_log_stream, files if has_file else [sys.stdout]))
    if not path or function not in ("write", *LOG_METHODS):
        return False
    owner, logging = value_of(path, frame), sys.modules.get("logging")
    if logging and (owner is logging or isinstance(owner, logging.Logger)):
        logger, handlers = logging.root if owner is logging else owner, []
        while logger:
            handlers += logger.handlers
            logger = logger.propagate and logger.parent
        return all(type(one) is logging.NullHandler or is_log_stream(getattr(one, "stream", None)) for one in handlers)
    return is_log_stream(owner)

def is_only_logged(frame):
    place = frame.f_code, frame.f_lasti
    if place not in receivers:
        import dis
        code = [one for one in dis.get_instructions(frame.f_code) if one.opname != "EXTENDED_ARG"]
        index = sum(one.offset <= frame.f_lasti for one in code) - 1
        receivers[place] = [call_at(code, index)] * code[index].opname.startswith("CALL"), receiving_calls(code, index)
    return any(calls and all(is_log_call(frame, *call) for call in calls) for calls in receivers[place])
`;
