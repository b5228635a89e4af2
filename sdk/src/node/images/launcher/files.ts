/** Gives each task the writable folders as the setup has left them. */
export const FILES: string = `import contextlib, itertools, os, shutil, stat

MAX_MIB = 16
MANY_FILES = 10_000


def stamp_of(status):
    return status.st_mode, None if stat.S_ISDIR(status.st_mode) else (status.st_ino, status.st_size, status.st_mtime_ns)


class Snapshot:
    def __init__(self, folders):
        self._folders, self._contents, self._stamps = folders, {}, {}
        self.obstacle = None
        size, pending = 0, list(folders)
        for folder in pending:
            for entry in list(os.scandir(folder)):
                status = entry.stat(follow_symlinks=False)
                size += status.st_size
                if entry.is_symlink():
                    content = os.readlink(entry)
                elif entry.is_dir() and os.access(entry, os.R_OK | os.X_OK):
                    content = None
                    pending.append(entry.path)
                elif entry.is_file() and os.access(entry, os.R_OK) and size <= MAX_MIB * 2**20:
                    with open(entry, "rb") as file:
                        content = file.read()
                else:
                    self.obstacle = f"writes a special file or more than {MAX_MIB} MiB"
                    return
                self._contents[entry.path] = status.st_mode, content
                self._stamp(entry.path)

    def _stamp(self, path):
        """File times are coarse: with one in the past, every later write shows."""
        status = os.lstat(path)
        os.utime(path, (status.st_atime, status.st_mtime - 1), follow_symlinks=False)
        self._stamps[path] = stamp_of(os.lstat(path))

    def restore(self):
        pending = list(self._folders)
        for folder in pending:
            for entry in list(os.scandir(folder)):
                is_folder = entry.is_dir(follow_symlinks=False)
                if self._stamps.get(entry.path) != stamp_of(entry.stat(follow_symlinks=False)):
                    (shutil.rmtree if is_folder else os.unlink)(entry.path)
                elif is_folder:
                    pending.append(entry.path)
        for path, (mode, content) in self._contents.items():
            if not os.path.lexists(path):
                create(path, mode, content)
                self._stamp(path)


def create(path, mode, content):
    if stat.S_ISLNK(mode):
        os.symlink(content, path)
    elif stat.S_ISDIR(mode):
        os.mkdir(path, mode)
    else:
        with open(os.open(path, os.O_WRONLY | os.O_CREAT, mode), "wb") as file:
            file.write(content)


def are_many(folders):
    counts = (1 + len(names) for folder in folders for _, _, names in os.walk(folder))
    try:
        return any(total > MANY_FILES for total in itertools.accumulate(counts))
    except RecursionError:
        return True


def remove_data_links():
    """They are no results, and the worker need not pause a container whose /out is empty."""
    with contextlib.suppress(OSError):
        for entry in list(os.scandir("/out")):
            if entry.is_symlink() and f"{os.readlink(entry)}/".startswith("/data/"):
                os.unlink(entry)
`;
