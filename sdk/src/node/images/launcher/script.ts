/** A script in two parts: its setup, which runs once and must not depend on the first task, and what each task runs. */
export const SCRIPT: string = `import __future__, ast, builtins, contextlib, io, os, sys, types
from importlib.machinery import SourceFileLoader

from . import ending, imports, process
from .generators import Generators, observed


class NeedsStreams(Exception):
    """The setup must run again, with the standard streams of its task."""


class Arguments(list):
    """Notes whether more than the script's name is read."""

    was_read = False


def noting(name):
    def method(self, *arguments):
        Arguments.was_read |= (name, arguments) != ("__getitem__", (0,))
        return getattr(list, name)(self, *arguments)

    return method


for special in "getitem setitem delitem iter reversed len contains add iadd eq ne repr".split():
    setattr(Arguments, f"__{special}__", noting(f"__{special}__"))
for ordinary in "append clear copy count extend index insert pop remove".split():
    setattr(Arguments, ordinary, noting(ordinary))
# A list that is added to this one reads it without a method.
Arguments.__radd__ = lambda self, other: other + self.copy()


def constants_of(value):
    if isinstance(value, (types.CodeType, tuple, frozenset)):
        for part in getattr(value, "co_consts", value):
            yield from constants_of(part)
    elif isinstance(value, str):
        yield value


class Script:
    def __init__(self, path, mode):
        """Runs the setup."""
        body = imports.statements_of(path)
        split = 0 if mode == "imports" else [*map(imports.is_main_block, body)].index(True)
        setup = compile(ast.Module(body[:split], []), path, "exec")
        flags = setup.co_flags & __future__.annotations.compiler_flag
        self._task = compile(ast.Module(body[split:], []), path, "exec", flags)
        main = sys.modules["__main__"] = types.ModuleType("__main__")
        main.__file__, main.__loader__ = path, SourceFileLoader("__main__", path)
        main.__builtins__, main.__cached__ = builtins, None
        sys.path[0] = os.path.dirname(path)
        self._command = sys.argv
        sys.argv = self._arguments = Arguments(sys.argv)
        self.generators = Generators()
        self.obstacle = None
        if mode != "imports" and os.path.isdir("/in"):
            # Compiled libraries open files without an event.
            for constant in constants_of(setup):
                self._reads_file("open", [constant])
            sys.addaudithook(self._reads_file)
        with self._without_streams(), self.generators.watching():
            with observed(type(os.environ), "__getitem__", self._reads_variable), observed(os, "getpid", self._reads_id):
                if mode == "imports":
                    imports.preload(body)
                exec(setup, vars(main))
        if self.generators.used_seed:
            self.obstacle = "draws from the module random without seeding it"
        self._fixed_command = sys.argv.copy() if Arguments.was_read or type(sys.argv) is not Arguments else None
        if mode == "imports":
            sys.argv = list(sys.argv)
        self._streams = sys.stdout, sys.stderr

    def _reads_file(self, event, arguments):
        if event in ("open", "os.listdir", "os.scandir") and f"{arguments[0]}/".startswith("/in/"):
            self.obstacle = "names the task's files in /in"

    def _reads_variable(self, _value, _environment, name):
        if name == "CONUN_SEED":
            caller = sys._getframe(2)
            while caller.f_globals.get("__name__") in ("os", "collections.abc", "_collections_abc"):
                caller = caller.f_back
            # Libraries read every variable to find their own, or to start a process.
            if ending.is_own(caller.f_code) or name in caller.f_code.co_consts:
                self.obstacle = "reads CONUN_SEED"

    def _reads_id(self, _value):
        """It may become a seed, which all tasks of the container would share. The Python client only compares it."""
        caller = sys._getframe(1).f_back
        if caller and ending.is_own(caller.f_code) and not caller.f_globals.get("__name__", "").startswith("conun."):
            self.obstacle = "reads its process id"

    @contextlib.contextmanager
    def _without_streams(self):
        """Standard input is one byte, which shows whether it is read. Standard output is kept, to begin each task's."""
        stdin, stdout = os.dup(0), os.dup(1)
        reader, writer = os.pipe()
        os.write(writer, b"\\n")
        os.close(writer)
        with open(reader, "rb") as unread, open("/tmp/conun-output", "a+b") as printed:
            os.unlink(printed.name)
            os.dup2(reader, 0)
            os.dup2(printed.fileno(), 1)
            try:
                yield
                process.flush()
            finally:
                process.move(stdin, 0)
                process.move(stdout, 1)
                if not unread.read():
                    raise NeedsStreams("reads standard input")
            if process.copies_of(reader) or process.copies_of(printed.fileno()):
                raise NeedsStreams("copies a standard stream, or starts a process with it")
            printed.seek(0)
            self._printed = printed.read()

    def assign(self, args, seed, stdin):
        """Replaces the task. stdin: a descriptor, which is closed."""
        if self._fixed_command is not None and args != self._command[1:]:
            raise ValueError("The setup has read other arguments.")
        sys.argv[:] = self._arguments[:] = self._fixed_command or [self._command[0], *args]
        os.environ["CONUN_SEED"] = seed
        process.move(stdin, 0)
        if sys.stdin.closed:
            sys.stdin = open(0, encoding=sys.stdin.encoding, errors=sys.stdin.errors, newline="\\n", closefd=False)
        # Only a seek from the end discards what has been buffered.
        sys.stdin.seek(0, os.SEEK_END)
        sys.stdin.seek(0)

    def run(self):
        """Returns the task's exit code."""
        if self._printed:
            with open(1, "wb", closefd=False) as stdout:
                stdout.write(self._printed)
        try:
            exec(self._task, vars(sys.modules["__main__"]))
        except SystemExit as ending:
            if ending.code is None or isinstance(ending.code, int):
                return (ending.code or 0) % 256
            print(ending.code, file=sys.stderr)
            return 1
        except BaseException as error:
            error.__traceback__ = error.__traceback__.tb_next
            sys.excepthook(type(error), error, error.__traceback__)
            return 130 if isinstance(error, KeyboardInterrupt) else 1
        return 0

    def flush(self):
        """False if the task has closed, replaced or wrapped its output: only Python's exit completes that."""
        variables = vars(sys.modules["__main__"]).values()
        streams = {one for one in variables if issubclass(type(one), io.IOBase) and writes_to_stdout(one)}
        try:
            process.flush()
            os.fstat(1)
            os.fstat(2)
            return (sys.stdout, sys.stderr) == self._streams and streams <= {sys.stdout, sys.__stdout__.buffer}
        except Exception:
            return False


def writes_to_stdout(stream):
    try:
        return stream.fileno() == 1
    except (AttributeError, OSError, ValueError):
        return False
`;
