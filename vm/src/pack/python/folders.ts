/** The script's folder lists what can be opened in it, also from `/data` and `/out`, and not the system's folders. */
export const FOLDERS = `
SYSTEM = {"data", "dev", "out", "tmp", "usr"}

def is_folder(path, *folders):
    return not isinstance(path, (int, bytes)) and os.path.abspath(path or ".") in folders

def entries_beside():
    found = {}
    for folder in filter(os.path.isdir, ("/out", "/data", "/")):
        found.update((entry.name, entry) for entry in posix.scandir(folder) if entry.name not in SYSTEM)
    return found

class Entry:
    def __init__(self, entry, folder):
        self.entry, self.path = entry, os.path.join(folder, entry.name)

    def __getattr__(self, name):
        return getattr(self.entry, name)

    def __fspath__(self):
        return self.path

class Entries(map):
    def __enter__(self):
        return self

    def close(self, *error):
        pass
    __exit__ = close

@instead(os, "listdir")
def listdir(old, path=None):
    return list(entries_beside()) if is_folder(path, "/") else old(path)

@instead(os, "scandir")
def scandir(old, path=None):
    return Entries(lambda entry: Entry(entry, path or "."), entries_beside().values()) if is_folder(path, "/") else old(path)

@instead(os, "mkdir")
def mkdir(old, path, mode=0o777, *, dir_fd=None):
    if dir_fd is not None or not is_folder(path, "/out", "/tmp"):
        old(path, mode, dir_fd=dir_fd)
`;
