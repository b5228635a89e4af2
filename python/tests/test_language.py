"""Code that uses what recent versions of Python have added."""

import sys

from captures import Calls, Scripts
from tasks import called, results_of

from conun.parcel import Parcel


class Annotations(Scripts):
    def test_they_may_name_what_only_a_type_checker_imports(self):
        script = self.script("""
            import dataclasses, typing

            if typing.TYPE_CHECKING:
                from absent import Table

            @dataclasses.dataclass
            class Row:
                size: int
                table: Table | None = None

                def doubled(self, table: Table = None) -> Row:
                    return Row(2 * self.size)

            class Span(typing.NamedTuple):
                start: int
                table: Table = None

            def size(row: Row, table: Table = None) -> Table:
                return row.doubled().size + Span(1).start

            def hints(count: int, tables: list[Table] = ()):
                return repr([hints.__annotations__, [one.type for one in dataclasses.fields(Row)]])
        """)
        self.assertEqual(called(script.size, script.Row(3)), 7)
        calls = Calls()
        calls.submit(script.size, script.Row(3))
        self.assertEqual(results_of(calls.parcel()), [7])
        hints = [{"count": int, "tables": "list[Table]"}, [int, "Table | None"]]
        self.assertEqual(called(script.hints, 1), repr(hints))

    def test_a_decorator_may_be_an_object(self):
        script = self.script("""
            import functools

            class Doubled:
                def __init__(self, function):
                    functools.update_wrapper(self, function)

                def __call__(self, x):
                    return 2 * self.__wrapped__(x)

            @Doubled
            def square(x: int) -> int:
                return x * x
        """)
        self.assertEqual(called(script.square, 3), 18)

    def test_definitions_may_have_type_parameters(self):
        script = self.script("""
            import dataclasses

            type Pair[T] = tuple[T, T]

            @dataclasses.dataclass
            class Box[T: int]:
                item: T

            def pair[T](box: Box[T]) -> Pair[T]:
                items: Pair[T] = box.item, box.item
                return Box[int](items)
        """)
        self.assertEqual(called(script.pair, script.Box(3)), script.Box((3, 3)))


class LazyImports(Scripts):
    def test_those_of_a_script_reach_the_task(self):
        source = """
            lazy import colorsys
            lazy from fractions import Fraction
            lazy import absent

            def half(x):
                return Fraction(x, 2), colorsys.rgb_to_hsv(1, 0, 0)
        """
        self.assertEqual(called(self.script(source).half, 4), (2, (0, 1, 1)))
        del sys.modules["script"]
        calls = Calls()
        calls.submit(self.script(source).half, 4)
        self.assertEqual(results_of(calls.parcel()), [(2, (0, 1, 1))])

    def test_a_module_gets_the_settings_of_one_that_it_imports_lazily(self):
        rates = self.module("rates", "RATE = 1\ndef scaled(x): return RATE * x")
        model = self.module(
            "model",
            """
            lazy import absent
            lazy from rates import scaled

            def run(x):
                return scaled(x) if x else absent.run()
            """,
        )
        rates.RATE = 5
        parcel = Parcel(model.run, [(2,)])
        self.assertEqual((results_of(parcel), parcel.unverified, parcel.differences), ([10], [], []))


class Values(Scripts):
    def test_a_frozendict_travels_both_ways(self):
        options = frozendict(rate=0.5, sizes=(1, 2))
        result = called(lambda one: [one | {"seed": 1}, {one: 2}], options)
        self.assertEqual(result, [options | {"seed": 1}, {options: 2}])
        self.assertIs(type(result[0]), frozendict)

    def test_a_sentinel_keeps_its_identity(self):
        script = self.script("""
            MISSING = sentinel("MISSING")
            MISSING.__module__ = __name__

            def given(x=MISSING):
                return x is not MISSING
        """)
        self.assertEqual([called(script.given), called(script.given, script.MISSING)], [False, False])
        markers = self.module("markers", "EMPTY = sentinel('EMPTY')")
        self.assertEqual(called(repr, markers.EMPTY), "EMPTY")

    def test_a_function_may_use_new_syntax(self):
        def words(rows):
            template = t"{len(rows)} rows"
            return [*row for row in rows], template.values

        self.assertEqual(called(words, [[1], [2, 3]]), ([1, 2, 3], (2,)))
