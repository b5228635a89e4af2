// A task's folders are separate file systems, and an overlay cannot rename a sent folder. At home such a rename usually succeeds,
// and R, or a script that catches the error, would go on without it. So a rename that the kernel refuses becomes a move.

const WRITABLE = ["/out/", "/tmp/", "/checkpoint/", "/dev/shm/"];

export const MOVING_IN_PYTHON: string = `class Renaming:
    """Not a function, which would become a method of the classes that keep it, as pathlib's did until Python 3.10."""

    def __init__(self, rename):
        self.rename, self.__name__ = rename, rename.__name__

    def __call__(self, src, dst, **named):
        import errno
        try:
            self.rename(src, dst, **named)
        except OSError as error:
            source, target = os.fsdecode(src), os.fsdecode(dst)
            is_writable = os.path.abspath(source).startswith(tuple(${JSON.stringify(WRITABLE)}))
            if error.errno != errno.EXDEV or not is_writable or any(one is not None for one in named.values()):
                raise
            self.move(source, target)

    def move(self, source, target):
        import shutil, tempfile
        is_folder = os.path.isdir(source) and not os.path.islink(source)
        with tempfile.TemporaryDirectory(dir=os.path.dirname(os.path.abspath(target))) as folder:
            copy = os.path.join(folder, "copy")
            if is_folder:
                shutil.copytree(source, copy, symlinks=True)
            else:
                shutil.copy2(source, copy, follow_symlinks=False)
            self.rename(copy, target)
        (shutil.rmtree if is_folder else os.unlink)(source)


os.rename, os.replace = Renaming(os.rename), Renaming(os.replace)
os.supports_dir_fd.add(os.rename)
`;

export const MOVING_IN_R: string = `local({
  rename <- file.rename
  moving <- function(from, to) {
    is_done <- suppressWarnings(rename(from, to))
    for (at in which(!is_done)) {
      is_writable <- grepl("^(${WRITABLE.join("|")})", normalizePath(from[at], mustWork = FALSE))
      words <- c("-T", "--", shQuote(path.expand(c(from[at], to[at]))))
      is_moved <- is_writable && system2("mv", words, stderr = FALSE) == 0
      # The second attempt gives R's own warning.
      is_done[at] <- is_moved || rename(from[at], to[at])
    }
    is_done
  }
  unlockBinding("file.rename", baseenv())
  assign("file.rename", moving, baseenv())
  lockBinding("file.rename", baseenv())
})`;
