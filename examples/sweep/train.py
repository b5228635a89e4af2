# /// script
# dependencies = ["torch", "numpy"]
#
# [tool.conun]
# conda = ["pytorch-cpu", "torchvision"]
# tolerance = 1e-3
# ///
"""Trains a small network to tell two spirals apart. Reads its settings, and prints its loss and weights, as JSON."""

import json
import sys

import torch
from torch import nn


def spirals(count):
    turn, label = torch.rand(count) * 6, torch.randint(2, (count,))
    angle = turn + label * torch.pi
    return torch.stack([angle.cos(), angle.sin()], 1) * turn[:, None] / 3 + torch.randn(count, 2) * 0.05, label


settings = json.load(sys.stdin)
# All settings see the same data, and a spot check repeats the same training. Doubles keep its rounding errors small.
torch.manual_seed(0)
torch.set_default_dtype(torch.float64)
(points, labels), (test_points, test_labels) = spirals(500), spirals(500)
model = nn.Sequential(nn.Linear(2, settings["width"]), nn.Tanh(), nn.Linear(settings["width"], 2))
optimizer = torch.optim.Adam(model.parameters(), settings["rate"])
for _ in range(300):
    optimizer.zero_grad()
    nn.functional.cross_entropy(model(points), labels).backward()
    optimizer.step()

loss = nn.functional.cross_entropy(model(test_points), test_labels).item()
weights = {name: tensor.tolist() for name, tensor in model.state_dict().items()}
print(json.dumps({**settings, "loss": loss, "weights": weights}))
