"""An executor in a trusted lab. network_streams.py has the slow cases."""

from jobs import WithJobs, executor

from conun import resident


class OneStream(WithJobs):
    def test_dependent_calls_share_one_command(self):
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
        self.assertGreater(len(pool.jobs), 1)
