import { CHANGES_FOLDER, SENT_FOLDER } from "../../containers/sent-files.ts";

/** Gives each task the writable folders as the setup has left them. */
export const FILES: string = `import contextlib, itertools, os, shutil, stat, time

MAX_MIB = 16
MANY_FILES = 10_000
# Longer than a tick of any file system's clock.
TICK_SECONDS = 2
HAS_OVERLAY = os.path.isdir("${CHANGES_FOLDER}")
listings = {}


class CannotRestore(Exception):
    """A file of the overlay has been changed or deleted."""


def stamp_of(status):
    if stat.S_ISDIR(status.st_mode):
        return status.st_mode, None
    return status.st_mode, status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


def original_of(path):
    """Where the image has a sent file or folder of /out."""
    original = "${SENT_FOLDER}" + path.removeprefix("/out")
    return original if path.startswith("/out/") and os.path.lexists(original) else None


def names_in(folder):
    """It is listed again only if its change time has moved, which a task cannot set back."""
    try:
        status = os.lstat(folder)
    except OSError:
        return []
    stamp = status.st_ino, status.st_ctime_ns
    known, names = listings.get(folder, (None, []))
    if stamp != known:
        # A second change within the same tick would leave the time as it is.
        is_settled = status.st_ctime < time.time() - TICK_SECONDS
        names = os.listdir(folder) if stat.S_ISDIR(status.st_mode) else []
        listings[folder] = stamp if is_settled else None, names
    return names


def entries_in(folder):
    """Paths with their status. Of an overlay, which may be huge, only those that tasks have touched."""
    is_overlaid = HAS_OVERLAY and f"{folder}/".startswith("/out/")
    listed = "${CHANGES_FOLDER}" + folder.removeprefix("/out") if is_overlaid else folder
    for name in names_in(listed):
        path = f"{folder}/{name}"
        try:
            status = os.lstat(path)
        except OSError:
            raise CannotRestore() from None
        yield path, status


class Snapshot:
    def __init__(self, folders):
        self._folders, self._contents, self._stamps = folders, {}, {}
        try:
            self.obstacle = self._take()
        except CannotRestore:
            self.obstacle = "deletes a sent file"

    def _take(self):
        size, pending = 0, list(self._folders)
        for folder in pending:
            for path, status in entries_in(folder):
                original = original_of(path)
                is_file = stat.S_ISREG(status.st_mode) and os.access(path, os.R_OK)
                if stat.S_ISLNK(status.st_mode):
                    content = os.readlink(path)
                elif stat.S_ISDIR(status.st_mode) and os.access(path, os.R_OK | os.X_OK):
                    content = None
                    pending.append(path)
                elif is_file and original and stamp_of(os.lstat(original))[2:4] == stamp_of(status)[2:4]:
                    content = original
                elif is_file and (size := size + status.st_size) <= MAX_MIB * 2**20:
                    with open(path, "rb") as file:
                        content = file.read()
                else:
                    return f"writes a special file or more than {MAX_MIB} MiB"
                self._contents[path] = status.st_mode, content
                self._stamp(path)
        return None

    def _stamp(self, path):
        """File times are coarse: with one in the past, every later write shows."""
        status = os.lstat(path)
        is_sent = stat.S_ISREG(status.st_mode) and isinstance(self._contents[path][1], str)
        if status.st_mtime > time.time() - TICK_SECONDS and not is_sent:
            os.utime(path, (status.st_atime, status.st_mtime - TICK_SECONDS), follow_symlinks=False)
        self._stamps[path] = stamp_of(os.lstat(path))

    def restore(self):
        pending, intact = list(self._folders), set()
        for folder in pending:
            for path, status in list(entries_in(folder)):
                is_folder = stat.S_ISDIR(status.st_mode)
                if HAS_OVERLAY and (original := original_of(path)) and (is_folder or path not in self._stamps):
                    # A folder that was deleted and made again hides the sent one.
                    if not is_folder or not os.path.isdir(original) or {*os.listdir(original)} - {*os.listdir(path)}:
                        raise CannotRestore()
                    pending.append(path)
                elif self._stamps.get(path) != stamp_of(status):
                    (shutil.rmtree if is_folder else os.unlink)(path)
                elif is_folder:
                    pending.append(path)
                else:
                    intact.add(path)
        for path, (mode, content) in self._contents.items():
            if path not in intact and not os.path.lexists(path):
                create(path, mode, content)
                self._stamp(path)


def create(path, mode, content):
    if stat.S_ISLNK(mode):
        os.symlink(content, path)
    elif stat.S_ISDIR(mode):
        os.mkdir(path, mode)
    elif isinstance(content, str):
        shutil.copy2(content, path)
        os.chmod(path, mode)
    else:
        with open(os.open(path, os.O_WRONLY | os.O_CREAT, mode), "wb") as file:
            file.write(content)


def are_many(folders):
    try:
        paths = [f"{folder}/{name}" for folder in folders for name in names_in(folder)]
        inner = (path for path in paths if stat.S_ISDIR(os.lstat(path).st_mode))
        counts = (1 + len(names) for folder in inner for _, _, names in os.walk(folder))
        return any(total > MANY_FILES for total in itertools.accumulate(counts, initial=len(paths)))
    except (OSError, RecursionError):
        return True


def has_results():
    return bool(names_in("/out") or names_in("/checkpoint"))


def remove_data_links():
    """They are no results, and the worker need not pause a container whose /out is empty."""
    with contextlib.suppress(OSError, CannotRestore):
        for path, status in list(entries_in("/out")):
            if stat.S_ISLNK(status.st_mode) and os.readlink(path) in ("/data", "/data" + path.removeprefix("/out")):
                os.unlink(path)
`;
