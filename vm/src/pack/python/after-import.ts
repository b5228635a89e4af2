/** `@after_import(name)` changes a module of the library once it is imported, whether by the preparation or by a task. */
export const AFTER_IMPORT = `
changes = {}

def after_import(name):
    return lambda change: changes.setdefault(name, []).append(change)

def in_library(name, path):
    spec = loaders.PathFinder.find_spec(name, path)
    return spec if spec and (spec.origin or "").startswith("/usr/") else None

class Changing:
    @staticmethod
    def find_spec(name, path=None, target=None):
        spec = in_library(name, path) if name in changes else None
        if spec:
            spec.loader = Changing(spec.loader)
        return spec

    def __init__(self, loader):
        self.loader = loader

    def __getattr__(self, name):
        return getattr(self.loader, name)

    def exec_module(self, module):
        module.__loader__ = module.__spec__.loader = self.loader
        self.loader.exec_module(module)
        for change in changes[module.__name__]:
            change(module)

sys.meta_path.insert(0, Changing)
`;
