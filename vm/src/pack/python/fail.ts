import { DIFFERENCES, type DifferenceKind, differenceText } from "../differences.ts";

const TABLE = Object.entries(DIFFERENCES).map(([kind, { code }]) => [
  kind,
  [code, differenceText(kind as DifferenceKind)],
]);

/** `fail(kind)` ends a task whose result would differ from a native run. The script cannot catch that. */
export const FAIL = `
DIFFERENCES = ${JSON.stringify(Object.fromEntries(TABLE))}

def fail(kind, leave=os._exit):
    code, text = DIFFERENCES[kind]
    frame = sys._getframe()
    while frame and is_library(frame):
        frame = frame.f_back
    place = f'  File "{frame.f_code.co_filename}", line {frame.f_lineno}, in {frame.f_code.co_name}\\n' if frame else ""
    os.write(2, f"\\n{place}{text}\\n".encode())
    leave(code)
`;
