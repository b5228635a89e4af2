"""Brings Python and a script's packages to both workers of a lab. The line of input names that script."""

import time

import conun

SECONDS = 3


def start_time(_):
    began = time.time()
    time.sleep(SECONDS)
    return began


options = ["--requirements", input()]
# Each worker has one thread, so tasks that overlap have run on both.
while True:
    first, second = conun.map(start_time, range(2), native=True, progress=False, options=options)
    if abs(first - second) < SECONDS:
        break
print("cached", flush=True)
