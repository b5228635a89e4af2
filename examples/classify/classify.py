# /// script
# dependencies = ["timm", "torch", "pillow"]
#
# [tool.conun]
# conda = ["pytorch-cpu", "torchvision"]
# files = "model"
# reuse = "process"
# ///
"""Labels one photo, or each photo in a tar archive, with ResNet-18. Prints one JSON line per photo."""

import io
import json
import os
import sys
import tarfile

import timm
import torch
from PIL import Image
from timm.data import ImageNetInfo, create_transform, resolve_model_data_config

DATA = os.environ.get("DATA", "/data")


def photos(data):
    """Pairs of the fields that identify a photo, and its bytes."""
    if data[257:262] != b"ustar":
        return [({}, data)]
    archive = tarfile.open(fileobj=io.BytesIO(data))
    return (({"photo": one.name}, archive.extractfile(one).read()) for one in archive if one.isfile())


weights = {"file": f"{DATA}/model.safetensors"}
model = timm.create_model("resnet18.a1_in1k", pretrained=True, pretrained_cfg_overlay=weights).eval()
prepare = create_transform(**resolve_model_data_config(model))
classes = ImageNetInfo()


@torch.inference_mode()
def main():
    for fields, photo in photos(sys.stdin.buffer.read()):
        pixels = prepare(Image.open(io.BytesIO(photo)).convert("RGB"))
        score, index = model(pixels[None])[0].softmax(0).max(0)
        print(json.dumps({**fields, "label": classes.index_to_description(int(index)), "score": float(score)}))


if __name__ == "__main__":
    main()
