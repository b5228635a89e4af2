"""Removes comments from code, so that what they mention is neither sent nor installed."""

import ast
import re

DOUBLE_QUOTED = r'"(?:\\.|[^"\\])*"'
SINGLE_QUOTED = r"'(?:\\.|[^'\\])*'"
# By language: the group `kept` matches a string, and any other match is a comment.
TOKENS = {
    "bash": rf"""^[ \t]*:[ \t]*<<-?[ \t]*["']?(?P<end>\w+).*?^[ \t]*(?P=end)$|(?<![^\s;&|(])#[^\n]*"""
    rf"|(?P<kept>\\.|{DOUBLE_QUOTED}|'[^']*')",
    "r": rf"#[^\n]*|(?P<kept>{DOUBLE_QUOTED}|{SINGLE_QUOTED}|`[^`]*`)",
    "julia": rf'#[^\n]*|^""".*?"""|(?P<kept>""".*?"""|{DOUBLE_QUOTED}|\'\\?.\')',
    "python": rf"""#[^\n]*|^[ \t]*[rR]?(?P<end>\"\"\"|''').*?(?P=end)[ \t]*$"""
    rf"""|(?P<kept>\"\"\".*?\"\"\"|'''.*?'''|{DOUBLE_QUOTED}|{SINGLE_QUOTED})""",
}
# Also within a string, which may hold the code of another language.
COMMENT_LINE = re.compile(r"(?m)^[ \t]*#[^\n]*")


class WithoutDocstrings(ast.NodeTransformer):
    def visit_Expr(self, node: ast.Expr) -> ast.AST:
        return ast.Pass() if isinstance(node.value, ast.Constant) else self.generic_visit(node)

    def visit_Constant(self, node: ast.Constant) -> ast.AST:
        is_code = isinstance(node.value, str) and "\n" in node.value
        return ast.Constant(COMMENT_LINE.sub("", str(node.value))) if is_code else node


def without_comments(code: str, language: str) -> str:
    """Python that is newer than this interpreter is read like the other languages."""
    if language == "python":
        try:
            return ast.unparse(WithoutDocstrings().visit(ast.parse(code)))
        except SyntaxError, ValueError:
            pass
    code = re.sub(r"(?s)#=.*?=#", "", code) if language == "julia" else code
    return re.sub(TOKENS[language], lambda found: found["kept"] or "", COMMENT_LINE.sub("", code), flags=re.M | re.S)
