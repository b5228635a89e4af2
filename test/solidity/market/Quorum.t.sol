// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {AllotmentId, ResultRoot, Timestamp} from "../../../contracts/types/Types.sol";
import {VotesTest} from "../helpers/VotesTest.sol";

/// @dev What settling does where votes differ or are missing. Who is honest and who is not: `fairness/Votes.t.sol`.
contract QuorumTest is VotesTest {
    /// @dev Reveals all of them, and settles when the window is over.
    function _decide(bytes32[] memory roots) private {
        _revealAll(0, roots);
        _pass(60);
        _settle(spec, 0, false);
    }

    // ------------------------------------------------------------------ results that differ

    /// @dev Three of four agree with three needed: the outvoted one loses the price.
    function test_settle_outvotedLosesThePrice() public {
        _start(3, 4, IMarketTypes.NoQuorum.Refund);
        _commitAll(0, _roots("AABA"));
        AllotmentId outvoted = registry.allotmentOf(workers[2], address(market));
        _revealAll(0, _roots("AABA"));
        _pass(60);
        vm.expectEmit(true, true, true, true, address(market));
        emit IMarketTypes.AssignmentRefuted(id, 0, workers[2], outvoted, 2, PRICE / UNIT);
        _settle(spec, 0, false);
        assertEq(STAKE / UNIT - _stakeOf(2), PRICE / UNIT, "the price");
        assertEq(_reserved(workers[2]), 0, "its bond is back");
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), _roots("A")[0], "result");
        for (uint256 i = 0; i < 4; i++) {
            assertEq(market.credit(workers[i]), i == 2 ? 0 : (PRICE * 97) / 100, "pay");
        }
        assertEq(token.balanceOf(address(registry)), registry.liabilities(), "in quarantine");
    }

    function test_settle_outvotedLosesTheBondAtMost() public {
        spec = _spec(2, 3);
        spec.bond = 0.5e18;
        id = _post(spec);
        _commitAll(0, _roots("ABB"));
        _decide(_roots("ABB"));
        assertEq(STAKE / UNIT - _stakeOf(0), 0.5e6, "the bond");
    }

    /// @dev A batch that is worth less than a unit of stake: nothing to take, and it settles.
    function test_settle_outvotedAtAPriceBelowTheUnit() public {
        spec = _spec(2, 3);
        spec.taskFee = 1;
        spec.minStepPrice = 0;
        spec.maxStepPrice = 0;
        id = _post(spec);
        _commitAll(0, _roots("ABB"));
        _decide(_roots("ABB"));
        _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Refuted);
        assertEq(_stakeOf(0), STAKE / UNIT, "nothing lost");
        assertEq(_reserved(workers[0]), 0, "the bond is back");
    }

    function test_settle_noQuorumCostsEverybody() public {
        _start(2, 3, IMarketTypes.NoQuorum.Refund);
        _commitAll(0, _roots("ABC"));
        _revealAll(0, _roots("ABC"));
        _expect(abi.encodeWithSelector(IMarketTypes.WindowNotOver.selector, id, 0, vm.getBlockTimestamp() + 60));
        _settle(spec, 0, false);
        _pass(60);
        vm.expectEmit(true, true, true, true, address(market));
        emit IMarketTypes.BatchRefunded(id, 0, (2 * PRICE * 102) / 100);
        _settle(spec, 0, false);
        for (uint8 i = 0; i < 3; i++) {
            _expectSlot(id, 0, i, IMarketTypes.AssignmentStatus.Released);
            assertEq(STAKE / UNIT - _stakeOf(i), PRICE / UNIT, "the price");
            assertEq(_reserved(workers[i]), 0, "the bond is back");
            assertEq(market.credit(workers[i]), 0, "nothing earned");
        }
        assertEq(market.job(id).free + market.fees(), spec.budget, "free, or a fee");
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), 0, "no result");
    }

    /// @dev Two of three agree where three are needed, and nobody was silent: that is no quorum.
    function test_settle_mostOfTooFew() public {
        _start(3, 5, IMarketTypes.NoQuorum.Refund);
        _commitAll(0, _roots("AAB"));
        _pass(1_000);
        _decide(_roots("AAB"));
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
        assertEq(_stakeOf(0), _stakeOf(2), "nobody is more wrong than another");
    }

    // ------------------------------------------------------------------ silence

    /// @dev Who committed and stays silent loses its bond, not a second before the time to reveal is over.
    function test_settle_silentOneLosesItsBond() public {
        _start(2, 2, IMarketTypes.NoQuorum.Reopen);
        _commitAll(0, _roots("AA"));
        _revealAll(0, _roots("A"));
        // 100 s, and 10^10 steps at 20 million a second.
        _pass(100 + 500);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealStillOpen.selector, id, 0, vm.getBlockTimestamp()));
        _settle(spec, 0, false);
        _pass(1);
        AllotmentId silent = registry.allotmentOf(workers[1], address(market));
        vm.expectEmit(true, true, true, true, address(market));
        emit IMarketTypes.AssignmentRefuted(id, 0, workers[1], silent, 1, 20e6);
        _settle(spec, 0, false);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Revealed);
        assertEq(Timestamp.unwrap(market.batch(id, 0).revealedAt), vm.getBlockTimestamp(), "the window begins");
        assertEq(STAKE / UNIT - _stakeOf(1), 20e6, "the bond");
        assertEq(_reserved(workers[1]), 0, "nothing is reserved");
    }

    /// @dev Two were silent: they count for what most others say, and the one that says something else is outvoted.
    function test_settle_silenceCountsForTheMajority() public {
        _start(3, 5, IMarketTypes.NoQuorum.Refund);
        _commitAll(0, _roots("AABAA"));
        _revealAll(0, _roots("AAB"));
        _pass(601);
        _settle(spec, 0, false);
        _pass(60);
        _settle(spec, 0, false);
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), _roots("A")[0], "result");
        for (uint256 i = 0; i < 2; i++) assertEq(market.credit(workers[i]), (PRICE * 97) / 100, "pay");
        assertEq(STAKE / UNIT - _stakeOf(2), PRICE / UNIT, "outvoted");
        uint256 paid = 3 * PRICE + (3 * PRICE * 2) / 100;
        assertEq(market.job(id).free, spec.budget - paid, "three were shown");
    }

    /// @dev Nobody shows anything: nothing is public, so the batch is there for others.
    function test_settle_allAreSilent() public {
        _start(2, 3, IMarketTypes.NoQuorum.Refund);
        _commitAll(0, _roots("AAA"));
        _pass(601);
        _settle(spec, 0, false);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Open);
        assertEq(market.job(id).reserved, 0, "as if it was never claimed");
        for (uint256 i = 0; i < 3; i++) {
            assertEq(STAKE / UNIT - _stakeOf(i), 20e6, "the bond");
            _expect(abi.encodeWithSelector(IMarketTypes.OwnerBarred.selector, id, 0, workers[i]));
            _claim(spec, workers[i], 0, 0);
        }
        _claim(spec, workers[3], 0, 0);
    }

    // ------------------------------------------------------------------ too few

    /// @dev The same worker may come again; after three further rounds it is over.
    function test_settle_tooFewReopensThreeTimes() public {
        _start(2, 2, IMarketTypes.NoQuorum.Reopen);
        for (uint8 round = 0; round < 4; round++) {
            _claimAndCommitTo(spec, workers[0], 0, 0, round, _roots("A")[0]);
            _pass(999);
            _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 2));
            _settle(spec, 0, false);
            _pass(1);
            vm.expectEmit(true, true, true, true, address(market));
            if (round == 3) emit IMarketTypes.BatchRefunded(id, 0, 0);
            else emit IMarketTypes.BatchReopened(id, 0, round + 1);
            _settle(spec, 0, false);
            _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Released);
            assertEq(market.job(id).reserved, 0, "nothing reserved between rounds");
            assertEq(market.batch(id, 0).committed, round == 3 ? 1 : 0, "no commitments");
        }
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
        assertEq(market.job(id).free, spec.budget, "all free");
        assertEq(_stakeOf(0), STAKE / UNIT, "nothing lost");
    }

    function test_settle_tooFewForAClosedJobOrARefund() public {
        for (uint256 i = 0; i < 2; i++) {
            spec = _spec(2, 2);
            spec.salt = bytes32(i);
            spec.onNoQuorum = i == 0 ? IMarketTypes.NoQuorum.Reopen : IMarketTypes.NoQuorum.Refund;
            id = _post(spec);
            _commitAll(0, _roots("A"));
            if (i == 0) _close(spec, REQUESTER);
            _pass(1_000);
            _settle(spec, 0, false);
            _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
            _expectSlot(id, 0, 0, IMarketTypes.AssignmentStatus.Released);
        }
    }
}
