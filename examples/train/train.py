# /// script
# dependencies = ["torch", "numpy"]
#
# [tool.conun]
# conda = ["pytorch-cpu", "torchvision"]
# ///
"""Trains a network to tell two spirals apart. Reads a seed, prints each epoch's loss, and writes weights.pt."""

import os
import sys
from pathlib import Path

import torch
from torch import nn

epochs = int(sys.argv[1])
torch.manual_seed(int(input()))
turn, labels = torch.rand(20_000) * 6, torch.randint(2, (20_000,))
angle = turn + labels * torch.pi
points = torch.stack([angle.cos(), angle.sin()], 1) * turn[:, None] / 3 + torch.randn(20_000, 2) * 0.2
model = nn.Sequential(nn.Linear(2, 64), nn.Tanh(), nn.Dropout(0.1), nn.Linear(64, 2))
optimizer = torch.optim.Adam(model.parameters(), 0.003)

saved = Path("/checkpoint/state.pt" if os.path.isdir("/checkpoint") else "state.pt")
done = 0
if saved.exists():
    state = torch.load(saved)
    model.load_state_dict(state["model"])
    optimizer.load_state_dict(state["optimizer"])
    torch.set_rng_state(state["random"])
    done = state["epoch"]

for epoch in range(done + 1, epochs + 1):
    losses = []
    for batch in torch.randperm(len(points)).split(32):
        optimizer.zero_grad()
        loss = nn.functional.cross_entropy(model(points[batch]), labels[batch])
        loss.backward()
        optimizer.step()
        losses.append(loss.item())
    print(f"epoch {epoch} loss {sum(losses) / len(losses):.6f}")
    print(f"{epoch} of {epochs}", file=sys.stderr)

    state = {"model": model.state_dict(), "optimizer": optimizer.state_dict(), "random": torch.get_rng_state()}
    torch.save({**state, "epoch": epoch}, saved.with_suffix(".tmp"))
    saved.with_suffix(".tmp").replace(saved)

torch.save(model.state_dict(), "weights.pt")
