"""Trains a small network with several learning rates, and keeps the models and their optimizers."""

import logging
import time
from concurrent.futures import ProcessPoolExecutor

import torch
from torch import nn

X = torch.linspace(-1, 1, 16).unsqueeze(1)


class Net(nn.Module):
    def __init__(self):
        super().__init__()
        self.layers = nn.Sequential(nn.Linear(1, 4), nn.BatchNorm1d(4), nn.Tanh(), nn.Linear(4, 1))

    def forward(self, x):
        return self.layers(x)


def train(rate):
    start = time.time()
    torch.manual_seed(0)
    model = Net()
    optimizer = torch.optim.SGD(model.parameters(), lr=rate, momentum=0.9)
    for _ in range(10):
        optimizer.zero_grad()
        nn.functional.mse_loss(model(X), X**2).backward()
        optimizer.step()
    logging.warning("trained in %f s", time.time() - start)
    return model.eval(), optimizer.state_dict()


if __name__ == "__main__":
    with ProcessPoolExecutor(max_workers=2) as executor:
        for model, state in executor.map(train, [0.01, 0.1]):
            print(isinstance(model, Net), model(X[:2]), state["state"][0])
