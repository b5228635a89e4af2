"""Memory that processes of one machine share. A task has a copy, so what it writes there would be lost."""

import mmap
import sys
from typing import Any

from .errors import NO_SHARED_MEMORY, CannotTravel

SHARED_CLASSES = {
    "multiprocessing.connection": {"_ConnectionBase"},
    "multiprocessing.managers": {"BaseProxy"},
    "multiprocessing.queues": {"Queue", "SimpleQueue"},
    "multiprocessing.shared_memory": {"SharedMemory", "ShareableList"},
    "multiprocessing.sharedctypes": {"SynchronizedBase"},
    "multiprocessing.synchronize": {"SemLock"},
}


def refuse_shared(value: Any) -> None:
    kind = type(value)
    if is_mapping(value) or any(base.__name__ in SHARED_CLASSES.get(base.__module__, ()) for base in kind.__mro__):
        raise CannotTravel(f"A shared {kind.__name__} cannot be sent. {NO_SHARED_MEMORY}")


def is_mapping(value: Any) -> bool:
    """Whether it is a memory map, or a RawValue or RawArray of multiprocessing."""
    return isinstance(value, mmap.mmap) or (hasattr(type(value), "_b_base_") and hasattr(value, "_wrapper"))


def is_shared_array(value: Any) -> bool:
    """Whether writing to it would change a file, or the memory of other processes."""
    numpy = sys.modules.get("numpy")
    if not numpy or type(value) not in (numpy.ndarray, numpy.memmap, numpy.recarray, numpy.matrix):
        return False
    while isinstance(value, (numpy.ndarray, memoryview)):
        if getattr(value, "mode", None) in ("r", "c"):
            return False
        value = value.obj if isinstance(value, memoryview) else value.base
    return is_mapping(value)


def is_shared_tensor(value: Any) -> bool:
    tensor = getattr(sys.modules.get("torch"), "Tensor", None)
    is_dense = tensor is not None and isinstance(value, tensor) and str(value.layout) == "torch.strided"
    return bool(is_dense and value.is_cpu and value.is_shared())
