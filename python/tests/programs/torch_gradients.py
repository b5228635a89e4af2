"""Averages a recurrent network's gradients over shards of the data, for two steps."""

from concurrent.futures import ProcessPoolExecutor

import torch


def gradients(model, shard):
    outputs, _ = model(shard)
    return torch.autograd.grad(outputs.square().mean(), list(model.parameters()))


if __name__ == "__main__":
    torch.manual_seed(0)
    model = torch.nn.GRU(2, 1)
    shards = torch.randn(2, 5, 2)
    with ProcessPoolExecutor(max_workers=2) as executor:
        for _ in range(2):
            futures = [executor.submit(gradients, model, shard) for shard in shards]
            for parameter, *parts in zip(model.parameters(), *[one.result() for one in futures], strict=True):
                parameter.data -= torch.stack(parts).mean(dim=0)
            print(model.weight_ih_l0)
