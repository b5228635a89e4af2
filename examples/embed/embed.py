# /// script
# dependencies = ["torch", "transformers"]
#
# [tool.conun]
# conda = ["pytorch-cpu", "torchvision"]
# files = "model"
# reuse = "process"
# ///
"""Embeds each line of its input with all-MiniLM-L6-v2. Prints one JSON array of 384 numbers per line."""

import json
import os
import sys

import torch
from transformers import AutoModel, AutoTokenizer

DATA = os.environ.get("DATA", "/data")
BATCH = 64

tokenizer = AutoTokenizer.from_pretrained(DATA)
model = AutoModel.from_pretrained(DATA).eval()


@torch.inference_mode()
def main():
    texts = [line.decode() for line in sys.stdin.buffer.read().splitlines()]
    for start in range(0, len(texts), BATCH):
        batch = texts[start : start + BATCH]
        tokens = tokenizer(batch, padding=True, truncation=True, max_length=256, return_tensors="pt")
        sums = (model(**tokens).last_hidden_state * tokens["attention_mask"][..., None]).sum(1)
        for vector in torch.nn.functional.normalize(sums).tolist():
            print(json.dumps([round(number, 7) for number in vector]))


if __name__ == "__main__":
    main()
