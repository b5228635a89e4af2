/**
 * `@instead(module, name)` puts a function in the place of another, which it gets as its first argument. Like one that is
 * built in, it is pickled by its name, and becomes no method where a class holds it.
 */
export const INSTEAD = `
class Replacement:
    def __init__(self, module, name, new):
        old = getattr(module, name)
        vars(self).update(new=new, __wrapped__=old, __doc__=old.__doc__, __module__=module.__name__, __name__=name, __qualname__=name)

    def __call__(self, *args, **options):
        return self.new(self.__wrapped__, *args, **options)

    def __reduce__(self):
        return self.__name__

def instead(module, name):
    return lambda new: setattr(module, name, Replacement(module, name, new))

def replace_methods(kind, **methods):
    gc.get_referents(vars(kind))[0].update(methods)  # a compiled type refuses setattr
    (getattr(sys, "_clear_internal_caches", None) or sys._clear_type_cache)()
`;
