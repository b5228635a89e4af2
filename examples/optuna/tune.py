"""Tunes the controller of a simulated oven. Optuna runs on this machine, and its trials run on the lab's workers."""

import collections
import concurrent.futures
import sys

import optuna

import conun

# More trials at once finish sooner, but each is chosen from fewer results.
AT_ONCE = 8
ROOM, TARGET = 20, 180


def mean_error(proportional, integral, derivative):
    """Degrees between the oven and its target, over an hour in steps of a second. The sensor lags by 20 seconds."""
    temperature, accumulated, total = ROOM, 0, 0
    readings = collections.deque([ROOM] * 21, maxlen=21)
    for _ in range(3600):
        error, rise = TARGET - readings[1], readings[1] - readings[0]
        accumulated += error
        power = min(1, max(0, proportional * error + integral * accumulated - derivative * rise))
        temperature += power - (temperature - ROOM) / 300
        readings.append(temperature)
        total += abs(TARGET - temperature)
    return total / 3600


def suggest(trial):
    return {
        "proportional": trial.suggest_float("proportional", 1e-3, 1, log=True),
        "integral": trial.suggest_float("integral", 1e-6, 1e-2, log=True),
        "derivative": trial.suggest_float("derivative", 1e-3, 10, log=True),
    }


def optimize(study, executor, trials):
    """Starts the next trial as soon as one has ended."""
    running = {}
    while trials or running:
        while trials and len(running) < AT_ONCE:
            trial = study.ask()
            running[executor.submit(mean_error, **suggest(trial))] = trial
            trials -= 1
        ended, _ = concurrent.futures.wait(running, return_when=concurrent.futures.FIRST_COMPLETED)
        for future in ended:
            study.tell(running.pop(future), future.result())


if __name__ == "__main__":
    study = optuna.create_study(sampler=optuna.samplers.TPESampler(constant_liar=True))
    with conun.Executor(native=True, name="oven") as executor:
        optimize(study, executor, int(sys.argv[1]) if len(sys.argv) > 1 else 200)
    print(f"The best of {len(study.trials)} trials has a mean error of {study.best_value:.1f} degrees:")
    print(study.best_params)
