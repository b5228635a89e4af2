"""A map and an executor in a trusted lab. network_scheduler.py has the slow cases."""

from jobs import WithJobs, executor

import conun
from conun import resident


class Scheduled(WithJobs):
    def test_dependent_calls_share_one_command_and_one_job(self):
        def scaled(x):
            return scale // x

        with executor(native=True, progress=True) as pool:
            # It has answered whether the lab has a pool.
            [process] = resident._idle
            scale = 1024
            for _ in range(5):
                scale = pool.submit(scaled, 2).result()
            self.assertEqual(list(pool.map(scaled, [1, 2, 4])), [32, 16, 8])
            self.assertIsInstance(pool.submit(scaled, 0).exception(), ZeroDivisionError)
        self.assertEqual([(one["tasks"], one["pid"]) for one in self.commands], [(1, process.pid)])
        self.assertEqual(len(pool.jobs), 1)

    def test_each_item_of_a_map_has_a_fresh_state(self):
        def remember(number):
            seen.append(number)
            return seen

        seen = []
        results = conun.map(remember, range(6), native=True, progress=False)
        self.assertEqual(list(results), [[number] for number in range(6)])
