"""Integrates a damped oscillator for several dampings, and interpolates each solution afterwards."""

from concurrent.futures import ProcessPoolExecutor, as_completed
from dataclasses import dataclass

from scipy.integrate import solve_ivp


@dataclass
class Oscillator:
    damping: float

    def solve(self):
        if self.damping < 0:
            raise ValueError("negative damping")
        return solve_ivp(lambda t, y: [y[1], -y[0] - self.damping * y[1]], (0, 5), [1, 0], dense_output=True)


if __name__ == "__main__":
    found = {}
    with ProcessPoolExecutor(max_workers=2) as executor:
        futures = {executor.submit(Oscillator(damping).solve): damping for damping in (0.1, 1, -1, 3)}
        for future in as_completed(futures):
            try:
                found[futures[future]] = future.result().sol(2.5).round(6)
            except ValueError as error:
                found[futures[future]] = error
    print(sorted(found.items()))
