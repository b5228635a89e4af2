import { WARNING_PREFIX } from "../warnings.ts";

/** `warn(text)` says, once per task, that a result may differ from a native run. */
export const WARN = `
warned = set()

def warn(text):
    if text not in warned:
        warned.add(text)
        os.write(2, f"\\n${WARNING_PREFIX}{text}\\n".encode())
`;
