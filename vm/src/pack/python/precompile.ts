/**
 * What a preparation runs first to compile some modules without running them. Tasks use that code only for the same path and text.
 *
 * @param paths Below `/`, each in a package.
 */
export const precompile = (paths: readonly string[]): string => `
def precompile(paths):
    import sys, _frozen_importlib_external as loaders
    codes = {}

    class Loader(loaders.SourceFileLoader):
        def source_to_code(self, data, path, *more, **named):
            return codes.get((path, data)) or super().source_to_code(data, path, *more, **named)

    for path in paths:
        with open(path, "rb") as file:
            data = file.read()
        try:
            codes[path, data] = compile(data, path, "exec", dont_inherit=True)
        except Exception:
            continue  # the task that imports it reports the error
        folder = path.rpartition("/")[0]
        sys.path_importer_cache[folder] = loaders.FileFinder(folder, (Loader, [".py"]))

precompile(${JSON.stringify(paths.map((path) => `/${path}`))})
`;
