import { RESUME_VARIABLE } from "../../containers/checkpoints/resume-variable.ts";

/** Gives each task the random numbers of a new process: a fork would repeat those of every generator without a seed. */
export const GENERATORS: string = `import contextlib, gc, os, pickle, random, sys, time

# PyTorch takes 64 bits from the system, and does not record whether it has been given a seed since.
TORCH_SEED_BITS = 40
# What numpy takes from the system for a generator without a seed.
NUMPY_ENTROPY_BYTES = 16
MERSENNE_WORDS = 624
CLOCK_MARGIN_SECONDS = 3600


@contextlib.contextmanager
def observed(holder, name, notice):
    """Calls notice with the result and the arguments of each call."""
    original, is_active = getattr(holder, name), True

    def observing(*arguments, **named):
        result = original(*arguments, **named)
        # A library may keep this function, and call it while Python shuts down.
        if is_active:
            notice(result, *arguments, **named)
        return result

    setattr(holder, name, observing)
    try:
        yield
    finally:
        is_active = False
        setattr(holder, name, original)


def is_from_clock(seed):
    """In seconds or a smaller unit."""
    is_number = isinstance(seed, (int, float)) and seed < 2**64
    return is_number and any(abs(seed / 1000**power - time.time()) < CLOCK_MARGIN_SECONDS for power in range(4))


def asking_package():
    """The installed package whose import asks the system for random bytes. What it keeps of them is unknown."""
    frame = sys._getframe(3)
    while frame.f_globals.get("__name__") in ("random", "secrets"):
        frame = frame.f_back
    is_installed = frame.f_code.co_filename.startswith("/opt/site/") or "-packages/" in frame.f_code.co_filename
    return frame.f_globals.get("__name__") if is_installed else None


class Generators:
    @contextlib.contextmanager
    def watching(self):
        """Finds out which generators the setup seeds."""
        initial, entropy, seeds = random.getstate(), set(), {}
        self.fork_obstacle = None

        def seeded(_, generator, a=None, version=2):
            seeds[id(generator)] = generator, a

        def asked(data, _):
            entropy.add(int.from_bytes(data, "big"))
            is_for_numpy = len(data) == NUMPY_ENTROPY_BYTES and "numpy.random" in sys.modules
            if not is_for_numpy and (package := asking_package()):
                self.fork_obstacle = f"lets {package} draw a random seed"

        with contextlib.ExitStack() as stack:
            for holder, name, notice in [
                (os, "urandom", asked),
                (random, "_urandom", asked),
                (random, "seed", lambda _, *given, **named: seeded(_, random, *given, **named)),
                (random.Random, "seed", seeded),
                (random.Random, "setstate", lambda _, generator, state: seeded(_, generator, state)),
            ]:
                stack.enter_context(observed(holder, name, notice))
            yield
        self._state = None if random.getstate() == initial else random.getstate()
        self.used_seed = self._state is not None and id(random) not in seeds
        self._reseeders = [generator.seed for generator, seed in seeds.values() if seed is None or is_from_clock(seed)]
        own = [one for one, seed in seeds.values() if one is not random and one is not random._inst]
        fixed = [one for one in own if one.seed not in self._reseeders and type(one) is not random.SystemRandom]
        self._fixed, self._sequences = [one.getstate for one in fixed], []
        if numpy := sys.modules.get("numpy.random"):
            self._watch_numpy(numpy, entropy)
        self._fixed_states = self._states()
        torch = sys.modules.get("torch")
        if hasattr(torch, "initial_seed"):
            if torch.initial_seed().bit_length() > TORCH_SEED_BITS or is_from_clock(torch.initial_seed()):
                self._reseeders.append(torch.default_generator.seed)

    def _watch_numpy(self, numpy, entropy):
        if not hasattr(numpy, "BitGenerator"):
            return
        objects = [one for one in gc.get_objects() if issubclass(type(one), (numpy.BitGenerator, numpy.SeedSequence))]
        generators = [one for one in objects if isinstance(one, numpy.BitGenerator)]

        def is_unseeded(sequence):
            source = getattr(sequence, "entropy", None)
            return isinstance(source, int) and (source in entropy or is_from_clock(source))

        for one in generators:
            if one._seed_seq is None and isinstance(one, numpy.MT19937):
                self._watch_legacy(numpy, one, entropy)
            elif is_unseeded(one._seed_seq):
                # Another state may have been drawn from the system's seed, or have been assigned.
                if pickle.dumps(one.state) == pickle.dumps(type(one)(one._seed_seq).state):
                    self._reseeders.append(one.__init__)
                else:
                    self.fork_obstacle = "uses a numpy generator that has no seed"
        used = {id(one._seed_seq) for one in generators}
        unused = [one for one in objects if isinstance(one, numpy.SeedSequence) and id(one) not in used]
        self._sequences = [(one, one.n_children_spawned) for one in unused if is_unseeded(one)]
        if self._sequences:
            self.fork_obstacle = "keeps a numpy SeedSequence that has no seed"
        reseeded = {id(getattr(one, "__self__", None)) for one in self._reseeders}
        fixed = [one for one in generators if id(one) not in reseeded and not is_unseeded(one._seed_seq)]
        self._fixed += [lambda one=one: one.state for one in fixed]

    def _watch_legacy(self, numpy, generator, entropy):
        """numpy.random.seed leaves no record of its argument, but the state shows it."""
        key = generator.state["state"]["key"]
        if is_from_clock(int(key[0])) and (numpy.RandomState(int(key[0])).get_state()[1] == key).all():
            self._reseeders.append(generator.__init__)
        for source in entropy:
            unseeded = numpy.MT19937(source)
            if (unseeded.state["state"]["key"] == key).all():
                self._reseeders.append(generator.__init__)
            unseeded.random_raw(MERSENNE_WORDS)
            if (unseeded.state["state"]["key"] == key).all():
                self.fork_obstacle = "uses a numpy generator that has no seed"

    def _states(self):
        return [pickle.dumps(state_of()) for state_of in self._fixed]

    def kept_state(self):
        """How the next task of this process gets other random numbers than a new process would, or None."""
        if self._states() != self._fixed_states:
            return "a generator that the setup has seeded continues from task to task"
        if any(one.n_children_spawned == count for one, count in self._sequences):
            return "all tasks get the same numbers from the setup's SeedSequence"
        return None

    def reseed(self):
        if self._state is None:
            random.seed(os.environ.get("${RESUME_VARIABLE}") or os.environ["CONUN_SEED"])
        else:
            random.setstate(self._state)
        for reseed in self._reseeders:
            reseed()
`;
