"""Finds changes that a function makes for its caller. A task changes only its own copies of variables and inputs."""

import ast
from collections.abc import Iterable

CHANGING = {"append", "extend", "insert", "add", "update", "sort", "fit"}


def root_of(node: ast.AST) -> ast.Name | None:
    """The variable in `trial["signal"].values`."""
    while isinstance(node, (ast.Subscript, ast.Attribute)):
        node = node.value
    return node if isinstance(node, ast.Name) else None


def changed_by(statement: ast.AST) -> ast.Name | None:
    """The variable in `found.append(x)`, `totals[key] = x` or `count += 1`."""
    match statement:
        case ast.Expr(ast.Call(ast.Attribute(target, method))) if method in CHANGING:
            pass
        case ast.Expr(ast.Call(ast.Attribute(target), _, keywords)) if any(one.arg == "inplace" for one in keywords):
            pass
        case ast.AugAssign(target) | ast.Assign([target]):
            pass
        case _:
            return None
    return root_of(target)


def local_names(nodes: list[ast.AST]) -> set[str]:
    assigned = {one.id for one in nodes if isinstance(one, ast.Name) and isinstance(one.ctx, ast.Store)}
    parameters = {one.arg for one in nodes if isinstance(one, ast.arg)}
    outer = {name for one in nodes if isinstance(one, (ast.Global, ast.Nonlocal)) for name in one.names}
    return (assigned | parameters) - outer


def describe_lost_changes(definitions: Iterable[ast.AST]) -> str | None:
    """A variable that the code also reads, such as a cache, serves the task itself."""
    changed: set[str] = set()
    read: set[str] = set()
    for definition in definitions:
        nodes = list(ast.walk(definition))
        targets = set(filter(None, map(changed_by, nodes)))
        # `plt.rcParams[key] = x` sets up a library for the task.
        holders = {one.value for one in nodes if isinstance(one, ast.Attribute) and one.attr not in CHANGING}
        changed |= {one.id for one in targets - holders} - local_names(nodes)
        read |= {one.id for one in nodes if isinstance(one, ast.Name) and one not in targets}
    if lost := changed - read:
        return f"The function changes `{min(lost)}`, but each task has its own copy. Return what you need instead."
    return None


def passed_to(changing: set[str], statement: ast.stmt) -> set[str]:
    """The variables in `clean(table)` and `table.clean()`, if `clean` is one of these functions."""
    passed: list[ast.expr] = []
    for node in ast.walk(statement):
        match node:
            case ast.Call(ast.Attribute(holder, name)) if name in changing:
                passed.append(holder)
            case ast.Call(ast.Name(name), arguments) if name in changing:
                passed += arguments
    return {root.id for root in map(root_of, passed) if root}


def changed_inputs(function: ast.FunctionDef, changing: set[str], has_arrays: bool) -> set[str]:
    """Its parameters, and variables that hold parts of them, that it changes in place and does not return."""
    nodes = list(ast.walk(function))
    inputs = {one.arg for one in function.args.args}
    # `n += 1` changes an array in place, but not a number.
    objects = {root.id for one in nodes if not isinstance(one, ast.Name) and (root := root_of(one))}
    changed: set[str] = set()
    for statement in sorted((one for one in nodes if isinstance(one, ast.stmt)), key=lambda one: one.lineno):
        if not hasattr(statement, "body"):
            changed |= passed_to(changing, statement) & inputs
        match statement:
            case ast.Assign([ast.Name(name)], value):
                source = root_of(value)
                (inputs.add if source and source.id in inputs else inputs.discard)(name)
            case ast.Return(ast.Name(name)):
                changed.discard(name)
            case _ if (target := changed_by(statement)) and (has_arrays or target.id in objects):
                changed |= {target.id} & inputs
    return changed


def describe_changed_inputs(definitions: Iterable[ast.AST], names: set[str], has_arrays: bool) -> str | None:
    """names: those that the code uses. A function that another one calls gets its arguments within the task."""
    functions = [one for one in definitions if isinstance(one, ast.FunctionDef) and not one.name.startswith("__")]
    changing: set[str] = set()
    while more := {one.name for one in functions if changed_inputs(one, changing, has_arrays)} - changing:
        changing |= more
    called = names | {node.id for one in functions for node in ast.walk(one) if isinstance(node, ast.Name)}
    outermost = [one for one in functions if one.name not in called]
    if changed := {name for one in outermost for name in changed_inputs(one, changing, has_arrays)} - {"self", "cls"}:
        return f"The function may change its input `{min(changed)}` in place, but yours stays as it is. Return it."
    return None
