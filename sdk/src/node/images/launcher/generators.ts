/** Gives each task the random numbers of a new process: a fork would repeat those of every generator without a seed. */
export const GENERATORS: string = `import contextlib, gc, os, pickle, random, sys

# PyTorch takes 64 bits from the system, and does not record whether it has been given a seed since.
TORCH_SEED_BITS = 40


@contextlib.contextmanager
def observed(holder, name, notice):
    """Calls notice with the result and the arguments of each call."""
    original = getattr(holder, name)

    def observing(*arguments, **named):
        result = original(*arguments, **named)
        notice(result, *arguments, **named)
        return result

    setattr(holder, name, observing)
    try:
        yield
    finally:
        setattr(holder, name, original)


class Generators:
    @contextlib.contextmanager
    def watching(self):
        """Finds out which generators the setup seeds."""
        initial, entropy, seeds = random.getstate(), set(), {}

        def seeded(_, generator, a=None, version=2):
            seeds[id(generator)] = generator, a

        with contextlib.ExitStack() as stack:
            for holder, name, notice in [
                (random, "_urandom", lambda data, _: entropy.add(int.from_bytes(data, "big"))),
                (random, "seed", lambda _, *given, **named: seeded(_, random, *given, **named)),
                (random.Random, "seed", seeded),
                (random.Random, "setstate", lambda _, generator, state: seeded(_, generator, state)),
            ]:
                stack.enter_context(observed(holder, name, notice))
            yield
        self.fork_obstacle = None
        self._state = None if random.getstate() == initial else random.getstate()
        self.used_seed = self._state is not None and id(random) not in seeds
        self._reseeders = [generator.seed for generator, seed in seeds.values() if seed is None]
        if kind := getattr(sys.modules.get("numpy.random"), "BitGenerator", None):
            for one in [one for one in gc.get_objects() if issubclass(type(one), kind)]:
                source = getattr(one._seed_seq, "entropy", None)
                if isinstance(source, int) and source in entropy:
                    # Another state may have been drawn from the system's seed, or have been assigned.
                    if pickle.dumps(one.state) == pickle.dumps(type(one)(one._seed_seq).state):
                        self._reseeders.append(one.__init__)
                    else:
                        self.fork_obstacle = "uses a numpy generator that has no seed"
        torch = sys.modules.get("torch")
        if hasattr(torch, "initial_seed") and torch.initial_seed().bit_length() > TORCH_SEED_BITS:
            self._reseeders.append(torch.default_generator.seed)

    def reseed(self):
        if self._state is None:
            random.seed(os.environ["CONUN_SEED"])
        else:
            random.setstate(self._state)
        for reseed in self._reseeders:
            reseed()
`;
