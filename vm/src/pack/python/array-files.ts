/** `tofile` and `fromfile` of numpy duplicate a file descriptor, which WASI cannot do. */
export const ARRAY_FILES = `
def opened(file, mode):
    from contextlib import nullcontext
    return open(file, mode) if isinstance(file, (str, bytes, os.PathLike)) else nullcontext(file)

@after_import("numpy")
def array_files(numpy):
    def tofile(array, file, /, sep="", format="%s"):
        if array.dtype.hasobject and not sep:
            raise OSError("cannot write object arrays to a file in binary mode")
        data = sep.join(format % (array.item(at),) for at in range(array.size)).encode() if sep else array.tobytes()
        with opened(file, "wb") as target:
            target.flush()
            getattr(target, "buffer", target).write(data)

    replace_methods(numpy.ndarray, tofile=tofile)

    @instead(numpy, "fromfile")
    def fromfile(old, file, dtype=float, count=-1, sep="", offset=0):
        with opened(file, "rb") as source:
            if sep:
                return numpy.fromstring(source.read(), dtype, count, sep=sep)
            size, source = numpy.dtype(dtype).itemsize, getattr(source, "buffer", source)
            source.read(offset)
            data = source.read(count * size if count >= 0 else -1)
            return numpy.frombuffer(data, dtype, len(data) // size).copy()
`;
