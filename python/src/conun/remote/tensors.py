"""Tensors of torch as parts, and back. Parts may be a stranger's. It works without numpy, as torch does."""

import importlib
import json
import math
from typing import Any

torch = importlib.import_module("torch")
# With the type, in safetensors' terms, as which spot checks read the bytes.
FLOATS = {"float16": "F16", "bfloat16": "BF16", "float32": "F32", "float64": "F64"}
INTEGERS = [f"{sign}int{bits}" for sign in ("", "u") for bits in (8, 16, 32, 64)]
TYPES = FLOATS | {"complex64": "F32", "complex128": "F64"} | dict.fromkeys(["bool", *INTEGERS], "U8")


def is_dense(value: Any) -> bool:
    return (
        type(value) in (torch.Tensor, torch.nn.Parameter)
        and value.layout == torch.strided
        and not (value.is_nested or value.is_meta)
        and type_name(value) in TYPES
    )


def is_whole(value: Any) -> bool:
    """Whether its parts hold all that its pickle would."""
    return is_dense(value) and value.device.type == "cpu" and not vars(value)


def type_name(tensor: Any) -> str:
    return str(tensor.dtype).removeprefix("torch.")


def header_of(name: str, size: int) -> bytes:
    """That of a safetensors file with one flat tensor of so many bytes."""
    width = int(TYPES[name].lstrip("BFU")) // 8
    header = json.dumps({"": {"dtype": TYPES[name], "shape": [size // width], "data_offsets": [0, size]}}).encode()
    return len(header).to_bytes(8, "little") + header


def tensor_parts(tensor: Any) -> tuple[Any, ...]:
    """Only its own elements: the pickle of a slice would hold the whole tensor, and its address."""
    data = bytearray(tensor.numel() * tensor.element_size())
    if data:
        torch.frombuffer(data, dtype=tensor.dtype).view(tensor.shape).copy_(tensor.detach())
    name = type_name(tensor)
    file = header_of(name, len(data)) + data
    return "torch", type(tensor).__name__, name, list(tensor.shape), tensor.requires_grad, file


def tensor_of(*parts: Any) -> Any:
    match parts:
        case "Size", *sizes if all(type(size) is int for size in sizes):
            return torch.Size(sizes)
        case "Tensor" | "Parameter" as kind, str(name), list(shape), bool(has_gradient), bytes(file) if name in TYPES:
            if len(shape) <= 64 and all(type(size) is int and 0 <= size < 2**63 for size in shape):
                tensor = read_tensor(name, shape, file).requires_grad_(has_gradient)
                return tensor if kind == "Tensor" else torch.nn.Parameter(tensor, has_gradient)
    raise ValueError("it is no tensor")


def read_tensor(name: str, shape: list[int], file: bytes) -> Any:
    dtype = getattr(torch, name)
    size = math.prod(shape) * torch.empty(0, dtype=dtype).element_size()
    header = header_of(name, size)
    if len(file) != len(header) + size or not file.startswith(header):
        raise ValueError("its tensor is incomplete")
    tensor = torch.empty(shape, dtype=dtype, device="cpu")
    if size:
        data = bytearray(memoryview(file)[len(header) :])
        tensor.copy_(torch.frombuffer(data, dtype=torch.uint8 if name == "bool" else dtype).view(shape))
    return tensor
