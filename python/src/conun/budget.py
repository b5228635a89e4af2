"""One budget for several commands that run one after another."""

from collections.abc import Callable
from decimal import Decimal

from .command import Command
from .errors import ConunError
from .run import Cost

WEI_DIGITS = 18


def con_text(wei: int) -> str:
    return f"{wei // 10**WEI_DIGITS}.{wei % 10**WEI_DIGITS:0{WEI_DIGITS}}"


def wei_of(con: float | Decimal) -> int:
    amount = Decimal(str(con))
    if not amount.is_finite() or amount < 0:
        raise ValueError(f"{con} is not an amount of CON.")
    return int(f"{amount:.{WEI_DIGITS}f}".replace(".", ""))


class Budget:
    """A job that is not final counts with the most that it may still cost."""

    def __init__(self, total: int, network: list[str]) -> None:
        self._total, self._network = total, network
        self._costs: dict[tuple[str, ...], Cost] = {}

    def charge(self, jobs: list[str], granted: int, cost: Cost | None) -> None:
        """jobs: those of one command. cost: of all together; None if the command did not report one."""
        spent, most = (cost.spent, cost.most) if cost else (0, None)
        self._costs[tuple(jobs)] = Cost(spent, granted if most is None else min(granted, most))

    def grant(self, is_wanted: Callable[[], bool]) -> int:
        """Wei for the next job. Waits for earlier jobs to become final while they hold more than is free."""
        for jobs, cost in list(self._costs.items()):
            if cost.most != cost.spent and self._left() < self._total - self._left() - self._spent():
                self._settle(jobs, is_wanted)
        if self._left() <= 0:
            raise ConunError(f"The budget is used up (budget={con_text(self._total).rstrip('0').rstrip('.')}).")
        return self._left()

    def _spent(self) -> int:
        return sum(cost.spent for cost in self._costs.values())

    def _left(self) -> int:
        return self._total - sum(cost.most or 0 for cost in self._costs.values())

    def _settle(self, jobs: tuple[str, ...], is_wanted: Callable[[], bool]) -> None:
        spent = most = 0
        for job in jobs:
            final = self._final_cost(job, is_wanted)
            if final is None or final.most is None:
                return
            spent += final.spent
            most += final.most
        # Checks that the first command bought are not part of the jobs' own accounts.
        known = self._costs[jobs].spent
        self._costs[jobs] = Cost(max(known, spent), max(known, most))

    def _final_cost(self, job: str, is_wanted: Callable[[], bool]) -> Cost | None:
        command = Command(lambda _: ["get", job, "--final", "--check", "0", *self._network])
        cost = None
        while not command.is_over:
            if not is_wanted():
                command.cancel()
            command.wait()
            for event in command.events():
                if event.get("event") == "cost":
                    cost = Cost.of(event)
        return cost
