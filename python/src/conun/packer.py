"""What the jobs of one executor share when their calls are packed."""

import threading
from collections.abc import Hashable

from .call import Call
from .call_parcel import CallParcel, Streams
from .capturing import Capturer
from .errors import Caller
from .initializer import Initializer
from .options import JobOptions

# Capturing and packing change the warning filters of the process for moments, which two threads must not do at once.
packing = threading.RLock()


class Packer:
    def __init__(self, options: JobOptions, caller: Caller, initializer: Initializer | None) -> None:
        self.options, self.caller = options, caller
        self.capturer = Capturer(initializer, options.is_native, options.is_seeded)
        self.generators = Streams()
        # The code of the jobs that have opened a task stream, and have passed their local trial.
        self.tried: set[Hashable] = set()

    def parcel(self, calls: list[Call]) -> CallParcel:
        with packing:
            return CallParcel({one.number: one.parts for one in calls}, self.capturer, self.generators, self.options)

    def release(self) -> None:
        with packing:
            self.capturer.release()

    def needs_gathering(self, call: Call) -> bool:
        """Whether it has a new random generator, which is reseeded only if the calls around it have it too."""
        return any(None in self.generators.of(one) for one in call.parts)
