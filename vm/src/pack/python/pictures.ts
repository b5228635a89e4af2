/** Where matplotlib finds its fonts and styles, which cannot be read from an archive. */
export const MATPLOTLIB = "usr/local/lib/matplotlib";

/** Nobody looks at a window: what it would show last comes back as a picture. */
export const PICTURES = `
import itertools

class Matplotlib:
    @staticmethod
    def find_spec(name, path=None, target=None):
        spec = in_library(name, path) if name == "matplotlib" else None
        if spec:
            spec.origin = "/${MATPLOTLIB}/__init__.py"
        return spec

sys.meta_path.insert(0, Matplotlib)

@after_import("matplotlib.pyplot")
def figures(pyplot):
    from matplotlib._pylab_helpers import Gcf
    from matplotlib.backends import BackendFilter, backend_registry
    with_windows = backend_registry.list_builtin(BackendFilter.INTERACTIVE)
    numbers, shown = itertools.count(1), {}

    def opened():
        return [manager.canvas.figure for _, manager in sorted(Gcf.figs.items())]

    @atexit.register
    def save(but=()):
        for figure in [figure for figure in shown if figure not in but]:
            del shown[figure]
            figure.savefig(f"/out/figure-{next(numbers)}.png")

    @instead(pyplot, "switch_backend")
    def switch_backend(old, newbackend):
        old("agg" if str(newbackend).lower() in with_windows else newbackend)

    def show_one(figure, warn=True):
        save(but=opened())
        shown[figure] = None

    @instead(pyplot, "show")
    def show_all(old, *args, block=None, **options):
        for figure in opened():
            figure.show()
        if block or block is None and not pyplot.isinteractive():
            save()
            pyplot.close("all")

    pyplot.Figure.show = show_one
    pyplot.switch_backend(pyplot.get_backend())

@after_import("PIL.Image")
def images(module):
    numbers = itertools.count(1)

    def show(image, title=None):
        fits = image.mode in ("1", "L", "LA", "I;16", "P", "RGB", "RGBA")
        (image if fits else image.convert(module.getmodebase(image.mode))).save(f"/out/image-{next(numbers)}.png")

    module.Image.show = show
`;
