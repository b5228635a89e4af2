/** Reads of the clock at one place, without a sleep between them, after which a loop fails that only the clock can end. */
const READS_IF_ENDLESS = 1000;
/** The same for a loop that can also end in another way. */
const READS_IF_BOUNDED = 50_000;
/** How many instructions after a read are searched for a comparison of its value. */
const REACH = 30;

/**
 * Fails a task that waits for a time limit, which would take days. Scripts also read the clock in loops to time them and to
 * report progress, so the bytecode must show that the reading decides whether the loop goes on.
 */
export const TIME_LIMITS = `
clock_reads, last_awake = {}, 0

def watch_time_limit(caller, now):
    global last_awake
    if now != last_awake:
        last_awake = now
        clock_reads.clear()
    place = id(caller.f_code), caller.f_lasti
    count = clock_reads[place] = clock_reads.get(place, 0) + 1
    if count in (${READS_IF_ENDLESS}, ${READS_IF_BOUNDED}):
        import dis
        code = list(dis.get_instructions(caller.f_code))
        loop = loop_around(code, caller.f_lasti)
        decision = decision_on_reading([one for one in code if one.offset > caller.f_lasti][:${REACH}])
        if decision and ends_work(code, decision, loop) and (count == ${READS_IF_BOUNDED} or count_exits(code, loop) == 1):
            fail("timeLimit")

def is_jump(instruction):
    return "JUMP" in instruction.opname or instruction.opname == "FOR_ITER"

def loop_around(code, offset):
    """The offsets of the innermost loop, which are none outside loops."""
    jumps = [(one.argval, one.offset) for one in code if "JUMP_BACKWARD" in one.opname and one.argval <= offset <= one.offset]
    first, last = max(jumps, default=(0, -1))
    return range(first, last + 1)

def count_exits(code, loop):
    inside = [one for one in code if one.offset in loop]
    return sum("RETURN" in one.opname or is_jump(one) and one.argval not in loop for one in inside)

def decision_on_reading(following):
    """The jump or return that uses a comparison of the reading, or of a variable that is computed from it."""
    variables, is_on_stack, is_compared = set(), True, False
    for one in following:
        names = list(one.argval) if type(one.argval) is tuple else [one.argval]
        if is_compared and one.opname.startswith(("POP_JUMP", "RETURN")):
            return one
        if one.opname.startswith("STORE") and is_on_stack:
            variables.update(names[:1])
        if one.opname.startswith(("STORE", "POP_")):
            is_on_stack = is_compared = False
        if "LOAD" in one.opname and "CONST" not in one.opname and not variables.isdisjoint(names):
            is_on_stack = True
        is_compared |= is_on_stack and one.opname == "COMPARE_OP"

def ends_work(code, decision, loop):
    """Whether the decision is returned, or one of its branches goes straight out of the loop or to an exception."""
    if not is_jump(decision):
        return True
    for start in decision.offset + 1, decision.argval:
        end = next(one for one in code if one.offset >= start and (is_jump(one) or one.opname.startswith(("RETURN", "RAISE", "RERAISE"))))
        if end.opname.startswith("RAISE"):
            return True
        if loop and (end.offset not in loop or "RETURN" in end.opname or end.opname.startswith("JUMP") and end.argval not in loop):
            return True
    return False
`;
