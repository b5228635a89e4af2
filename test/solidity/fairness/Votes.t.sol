// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {VotesTest} from "../helpers/VotesTest.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {JobId, ResultRoot} from "../../../contracts/types/Types.sol";

/// @notice Jobs by votes, where some of the workers are friends, or the requester's. A task takes 10^8 steps and may
/// take 10^9: honest work on a batch is worth 1.1 CON, and what the limit allows 10.1.
contract FairVotesTest is VotesTest {
    bytes32 private constant LIE = keccak256("made up");
    uint64 private constant MOST = 10e9;
    /// @dev Time to fill, time to reveal with a replay at the limit, and a second.
    uint256 private constant REVEAL_TIME = 100 + 500 + 1;

    function _earned(uint256 worker, uint256 before) private view returns (uint256) {
        return token.balanceOf(workers[worker]) - before;
    }

    function _requireRoot(bytes32 expected) private view {
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), expected, "the result");
    }

    // ------------------------------------------------------------------ what can be seen

    /// @dev Whoever would break a tie has to have voted before anything was shown.
    function test_votes_areAllCastBeforeAnyIsShown() public {
        _start(2, 3, IMarketTypes.NoQuorum.Reopen);
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        _claimAndCommit(spec, workers[1], 0, 1, LIE, MOST);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 2, 3));
        _reveal(spec, 0, 0, ROOT, STEPS);
        _claimAndCommit(spec, workers[2], 0, 2, ROOT, STEPS);
        _reveal(spec, 0, 0, ROOT, STEPS);
        _reveal(spec, 0, 1, LIE, MOST);
        _reveal(spec, 0, 2, ROOT, STEPS);
        _pass(60);
        uint256[2] memory before = [token.balanceOf(workers[0]), token.balanceOf(workers[2])];
        _settle(spec, 0, true);
        _requireRoot(ROOT);
        assertEq(_earned(0, before[0]), (PRICE * 97) / 100, "in full");
        assertEq(_earned(2, before[1]), (PRICE * 97) / 100, "the spare one too");
        assertEq(STAKE / UNIT - _stakeOf(1), 10.1e6, "whoever lied pays the price that it asked for");
    }

    /// @dev The third slot stood empty: once something can be seen it cannot be taken.
    function test_votes_nobodyComesOnceOneIsShown() public {
        _start(2, 3, IMarketTypes.NoQuorum.Reopen);
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        _claimAndCommit(spec, workers[1], 0, 1, LIE, MOST);
        _pass(1_000);
        _reveal(spec, 0, 0, ROOT, STEPS);
        _expect(abi.encodeWithSelector(IMarketTypes.FillIsOver.selector, id, 0, vm.getBlockTimestamp()));
        _claim(spec, workers[2], 0, 2);
    }

    /// @dev Without a quorum the batch ends: a further round would be settled by copies.
    function test_votes_withoutAQuorumTheBatchEnds() public {
        _start(2, 3, IMarketTypes.NoQuorum.Reopen);
        _commitAll(0, _roots("ABC"));
        _revealAll(0, _roots("ABC"));
        _pass(60);
        _settle(spec, 0, true);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
        _expect(abi.encodeWithSelector(IMarketTypes.BatchNotOpen.selector, id, 0, IMarketTypes.BatchStatus.Refunded));
        _claim(spec, workers[3], 0, 0);
    }

    // ------------------------------------------------------------------ reading what is shown

    /// @dev Worker 0 computes; the other two are the requester's, and say that no steps were taken.
    /// @return cost What requester and these two have less afterwards.
    function _spoilWith(bytes32 first, bytes32 second) private returns (uint256 cost) {
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        _claimAndCommit(spec, workers[1], 0, 1, first, 0);
        _claimAndCommit(spec, workers[2], 0, 2, second, 0);
        _reveal(spec, 0, 0, ROOT, STEPS);
        _reveal(spec, 0, 1, first, 0);
        _reveal(spec, 0, 2, second, 0);
        _pass(60);
        _settle(spec, 0, false);
        cost = spec.budget - market.job(id).free;
        assertEq(cost, market.fees() + market.credit(workers[1]) + market.credit(workers[2]), "nothing is lost");
        for (uint256 i = 1; i < 3; i++) cost = cost + STAKE - _stakeOf(i) * UNIT - market.credit(workers[i]);
    }

    /// @dev The requester chooses the bond, so what its workers lose does not count.
    function test_votes_spoilingTheQuorumSavesTheRequesterNothing() public {
        spec = _spec(2, 3);
        spec.bond = 0.01e18;
        id = _post(spec);
        assertEq(_spoilWith(LIE, 0), (2 * PRICE * 102) / 100 + 2 * spec.bond, "a quorum's price, and the bonds");
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
    }

    /// @dev A quorum of its own pays the requester back, but not for the one result that was computed.
    function test_votes_outvotingAResultDoesNotMakeItFree() public {
        _start(2, 3, IMarketTypes.NoQuorum.Refund);
        assertGt(_spoilWith(LIE, LIE), (PRICE * 102) / 100, "more than a job for one worker");
    }

    /// @dev Few steps do not make spoiling cheap, and many make it dear.
    function testFuzz_votes_whoSpoilsLosesThePriceOfTheDearestResult(uint64 steps, bool isEmpty) public {
        steps = uint64(bound(steps, 0, 2 * MOST));
        bytes32 root = isEmpty ? bytes32(0) : LIE;
        _start(2, 2, IMarketTypes.NoQuorum.Refund);
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        _claimAndCommit(spec, workers[1], 0, 1, root, steps);
        _reveal(spec, 0, 0, ROOT, STEPS);
        _reveal(spec, 0, 1, root, steps);
        _pass(60);
        _settle(spec, 0, false);
        uint256 price = isEmpty || steps < STEPS || steps > MOST ? PRICE : 0.1e18 + uint256(steps) * 1e9;
        assertEq(STAKE / UNIT - _stakeOf(1), price / UNIT, "the spoiler");
        assertEq(spec.budget - market.job(id).free, (2 * price * 102) / 100, "the requester");
    }

    /// @dev Where there is nothing to read the requester pays nothing.
    function test_votes_whatCannotBeAResultCostsItsMakersAlone() public {
        _start(2, 2, IMarketTypes.NoQuorum.Refund);
        for (uint8 i = 0; i < 2; i++) _claimAndCommit(spec, workers[i], 0, i, 0, 0);
        for (uint8 i = 0; i < 2; i++) _reveal(spec, 0, i, 0, 0);
        _pass(60);
        _settle(spec, 0, false);
        assertEq(market.job(id).free, spec.budget, "all is free");
        assertEq(STAKE / UNIT - _stakeOf(0), 10.1e6, "the price at the limit");
    }

    // ------------------------------------------------------------------ being silent

    /// @dev The requester's own worker does not reveal: it loses its bond, and everybody else is paid in full.
    function test_votes_silenceTakesNothingFromOthers() public {
        _start(3, 4, IMarketTypes.NoQuorum.Reopen);
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        _claimAndCommit(spec, workers[1], 0, 1, ROOT, STEPS);
        _claimAndCommit(spec, workers[2], 0, 2, LIE, 1);
        _pass(1_000);
        _reveal(spec, 0, 0, ROOT, STEPS);
        _reveal(spec, 0, 1, ROOT, STEPS);
        _pass(REVEAL_TIME);
        _settle(spec, 0, true);
        _expectSlot(id, 0, 2, IMarketTypes.AssignmentStatus.Refuted);
        assertEq(STAKE / UNIT - _stakeOf(2), 20e6, "the whole bond");
        _pass(60);
        uint256[2] memory before = [token.balanceOf(workers[0]), token.balanceOf(workers[1])];
        _settle(spec, 0, true);
        _requireRoot(ROOT);
        for (uint256 i = 0; i < 2; i++) assertEq(_earned(i, before[i]), (PRICE * 97) / 100, "in full");
    }

    /// @dev The same with two slots, of which one is the requester's.
    function test_votes_theOnlyOneThatIsShownIsPaidInFull() public {
        _start(2, 2, IMarketTypes.NoQuorum.Refund);
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        _claimAndCommit(spec, workers[1], 0, 1, keccak256("never shown"), 1);
        _reveal(spec, 0, 0, ROOT, STEPS);
        _pass(REVEAL_TIME);
        _settle(spec, 0, true);
        _pass(60);
        uint256 before = token.balanceOf(workers[0]);
        _settle(spec, 0, true);
        _requireRoot(ROOT);
        assertEq(_earned(0, before), (PRICE * 97) / 100, "in full");
    }

    /// @dev Silence decides nothing between others who differ.
    function test_votes_silenceBreaksNoTie() public {
        _start(2, 3, IMarketTypes.NoQuorum.Refund);
        _commitAll(0, _roots("ABC"));
        _revealAll(0, _roots("AB"));
        _pass(REVEAL_TIME);
        _settle(spec, 0, true);
        _pass(60);
        _settle(spec, 0, true);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
        assertEq(STAKE / UNIT - _stakeOf(0), PRICE / UNIT, "as anybody without a quorum");
    }

    // ------------------------------------------------------------------ being alone

    /// @dev Where too few come nothing is shown, and nothing is paid: neither for a lie nor for a result.
    function test_votes_aloneBringsNothing() public {
        _start(2, 3, IMarketTypes.NoQuorum.Reopen);
        _claimAndCommit(spec, workers[0], 0, 0, LIE, MOST);
        _pass(1_000);
        _expect(abi.encodeWithSelector(IMarketTypes.RevealNotOpen.selector, id, 0, 1, 3));
        _reveal(spec, 0, 0, LIE, MOST);
        uint256 before = token.balanceOf(workers[0]);
        _settle(spec, 0, true);
        assertEq(market.batch(id, 0).round, 1, "the next round");
        assertEq(market.job(id).reserved, 0, "nothing is reserved");
        assertEq(_earned(0, before), 0, "no pay");
        assertEq(_stakeOf(0), STAKE / UNIT, "no penalty either");
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
    }

    /// @dev The same in the last second, when nobody can begin a batch any more.
    function test_votes_theLastSecondBringsNothing() public {
        _start(2, 3, IMarketTypes.NoQuorum.Reopen);
        uint256 requester = token.balanceOf(REQUESTER);
        _pass(7 days - 1);
        _claimAndCommit(spec, workers[0], 0, 0, LIE, MOST);
        _pass(1_001);
        uint256 before = token.balanceOf(workers[0]);
        _settle(spec, 0, true);
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
        _close(spec, STRANGER);
        assertEq(_earned(0, before), 0, "nothing");
        assertEq(token.balanceOf(REQUESTER), requester + spec.budget, "the requester has all of its money");
    }

    // ------------------------------------------------------------------ what others do after a commitment

    function _fillAndPay() private {
        _claimAndCommit(spec, workers[1], 0, 1, ROOT, STEPS);
        _pass(1_000);
        _reveal(spec, 0, 0, ROOT, STEPS);
        _reveal(spec, 0, 1, ROOT, STEPS);
        _pass(60);
        uint256 before = token.balanceOf(workers[0]);
        _settle(spec, 0, true);
        assertEq(_earned(0, before), (PRICE * 97) / 100, "in full");
    }

    function test_votes_aDeadlineLetsOthersIn() public {
        spec = _spec(2, 3);
        spec.postingDeadline = uint32(vm.getBlockTimestamp() + 60);
        id = _post(spec);
        _claim(spec, workers[0], 0, 0);
        _pass(60);
        _expect(abi.encodeWithSelector(IMarketTypes.PostingIsOver.selector, id, spec.postingDeadline));
        _claim(spec, workers[1], 0, 1);
        _commit(spec, workers[0], 0, 0, ROOT, STEPS);
        _fillAndPay();
    }

    function test_votes_theGuardianLetsOthersIn() public {
        _start(2, 3, IMarketTypes.NoQuorum.Reopen);
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        market.stopClaims(30 days);
        _expect(abi.encodeWithSelector(IMarketTypes.ClaimsAreStopped.selector, vm.getBlockTimestamp() + 30 days));
        _claim(spec, workers[1], 1, 0);
        _fillAndPay();
    }

    function test_votes_theRequesterLetsOthersIn() public {
        _start(2, 3, IMarketTypes.NoQuorum.Reopen);
        _claimAndCommit(spec, workers[0], 0, 0, ROOT, STEPS);
        _close(spec, REQUESTER);
        _fillAndPay();
    }
}

/// @notice The same on a chain with lotteries, once everybody may claim.
contract FairVotesLotteryTest is FairVotesTest {
    function _chain() internal pure override returns (IMarketTypes.ChainParameters memory chain) {
        chain = super._chain();
        chain.lotteryBlocks = 128;
    }

    function _pass(uint256 duration) internal override {
        super._pass(duration);
        vm.roll(vm.getBlockNumber() + 129);
    }

    function _post(IMarketTypes.JobSpec memory one) internal override returns (JobId posted) {
        posted = super._post(one);
        vm.roll(vm.getBlockNumber() + 129);
    }
}
