/** `random` seeds from the hash of a float, so it gets the hash that a 64-bit Python computes. */
export const FLOAT_SEED = `
import _random

def seed_generator(self, value=None, old=_random.Random.seed):
    if isinstance(value, float) and value - value == 0:
        modulus, (top, bottom) = 2**61 - 1, value.as_integer_ratio()
        hashed = abs(top) * pow(bottom, -1, modulus) % modulus * (-1 if top < 0 else 1)
        value = (-2 if hashed == -1 else hashed) % 2**64
    old(self, value)

replace_methods(_random.Random, seed=seed_generator)
`;
