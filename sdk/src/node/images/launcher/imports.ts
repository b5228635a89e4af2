/** Imports a script's installed packages ahead of it. None of the requester's own code runs, since it may differ by task. */
export const IMPORTS: string = `import ast, os, re, sys

# Statements that must come before an import, and do no harm when the script repeats them.
SETTING = re.compile(
    r"os\\.environ\\['\\w+'\\] = '[^']*'"
    r"|(os\\.environ\\.setdefault|(matplotlib|mpl)\\.use|warnings\\.(filterwarnings|simplefilter))"
    r"\\(((\\w+=)?('[^']*'|(Deprecation|Future|Runtime|User)Warning)(, )?)+\\)"
)
HARMLESS_CALL = re.compile(
    r"(\\w+\\.)?(getLogger|Path|TypeVar|namedtuple)|re\\.compile|os\\.(path\\.\\w+|getenv|environ\\.get)|.*\\)\\.resolve"
    r"|dict|float|frozenset|int|len|list|object|range|set|str|tuple"
)


def statements_of(path):
    with open(path, "rb") as file:
        return ast.parse(file.read(), path).body


def preload(body):
    follow(body, [], {}, set())


def follow(body, package, names, seen):
    """Stops with False at the first statement that could affect a later import."""
    for node in body:
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            if not all(load(*one, names, seen) for one in imports_in(node, package)):
                return False
        elif isinstance(node, ast.Try) and node.handlers and not node.finalbody:
            try:
                if not follow([*node.body, *node.orelse], package, names, seen):
                    return False
            except ImportError:
                if not follow(node.handlers[0].body, package, names, seen):
                    return False
        elif isinstance(node, (ast.Assign, ast.Expr)) and SETTING.fullmatch(ast.unparse(node)):
            exec(ast.unparse(node), names)
        elif not is_inert(node):
            return False
    return True


def imports_in(node, package):
    """For each name: a statement that imports it, and the parts of its module's name."""
    for alias in node.names:
        if isinstance(node, ast.Import):
            yield ast.Import([alias]), alias.name.split(".")
        else:
            parent = package[: len(package) + 1 - node.level] if node.level else []
            module = node.module.split(".") if node.module else []
            yield ast.ImportFrom(node.module, [alias], node.level), [*parent, *module, alias.name]


def load(statement, parts, names, seen):
    home = sys.path[0]
    if not os.path.exists(f"{home}/{parts[0]}.py") and not os.path.isdir(f"{home}/{parts[0]}"):
        exec(ast.unparse(statement), names)
        return True
    for count in range(1, len(parts) + 1):
        stem = os.path.join(home, *parts[:count])
        for path, package in (f"{stem}/__init__.py", parts[:count]), (f"{stem}.py", parts[: count - 1]):
            if os.path.isfile(path) and path not in seen:
                seen.add(path)
                body = [node for node in statements_of(path) if not is_main_block(node) or node.orelse]
                if not follow(body, package, {}, seen):
                    return False
    return True


def is_main_block(node):
    return isinstance(node, ast.If) and ast.unparse(node.test) == "__name__ == '__main__'"


def is_inert(node):
    if isinstance(node, ast.If):
        return ast.unparse(node.test) in ("TYPE_CHECKING", "typing.TYPE_CHECKING") and not node.orelse
    if isinstance(node, (ast.Assign, ast.AnnAssign, ast.Expr)):
        return not any(map(has_effect, ast.walk(node)))
    return isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef, ast.Pass))


def has_effect(node):
    if isinstance(node, ast.Call):
        return not HARMLESS_CALL.fullmatch(ast.unparse(node.func))
    return isinstance(node, (ast.Attribute, ast.Subscript)) and isinstance(node.ctx, ast.Store)
`;
