"""Loads a model once in each process, and embeds batches of tokens."""

from concurrent.futures import ProcessPoolExecutor

import torch

model = None


def load(weights):
    global model
    model = torch.nn.EmbeddingBag(10, 3)
    model.load_state_dict(weights)


@torch.no_grad()
def embed(tokens):
    vectors = model(tokens)
    return vectors.to(torch.bfloat16), vectors > 0, vectors.shape, vectors.max(dim=1)


if __name__ == "__main__":
    torch.manual_seed(0)
    weights = torch.nn.EmbeddingBag(10, 3).state_dict()
    with ProcessPoolExecutor(2, initializer=load, initargs=(weights,)) as executor:
        for result in executor.map(embed, torch.randint(10, (6, 4)).split(2)):
            print(*result)
