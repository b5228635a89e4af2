// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {JudgedTest} from "../helpers/JudgedTest.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {ResultRoot} from "../../../contracts/types/Types.sol";

/// @notice Right work that was shown is paid, whatever is decided about its judge afterwards; and nobody gains by
/// seeing the decision come.
contract FairJudgesTest is JudgedTest {
    /// @dev Ten tasks and 100 steps at the least price, less the provider's fee.
    uint256 private constant PAY = ((0.1e18 + 100e9) * 97) / 100;
    uint256 private constant BOND = 20e6;

    function _lost(uint256 worker) private view returns (uint256) {
        return STAKE / UNIT - registry.account(workers[worker]).stake;
    }

    function _shown() private {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _show(0, A);
    }

    function _expectAccepted(uint256 worker) private {
        _settle(spec, 0, false);
        assertEq(market.credit(workers[worker]), PAY, "in full");
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), A, "the result");
    }

    // ------------------------------------------------------------------ closed

    function test_closed_paysWhatWasAboutToBeDue() public {
        _shown();
        _pass(999);
        vm.expectEmit(address(market));
        emit IMarketTypes.ResolverClosed(JUDGE);
        market.voidResolver(JUDGE);
        assertEq(market.resolverClosedAt(JUDGE), vm.getBlockTimestamp(), "since now");
        _expect(abi.encodeWithSelector(IMarketTypes.WindowNotOver.selector, id, 0, vm.getBlockTimestamp() + 1));
        _settle(spec, 0, false);
        _pass(1);
        _expectAccepted(0);
    }

    function test_closed_judgesWhatAFriendOfTheRequesterContested() public {
        _shown();
        _contest(0, 0);
        market.voidResolver(JUDGE);
        assertEq(uint256(market.resolverStatus(JUDGE)), uint256(IMarketTypes.ResolverStatus.Added), "games go on");
        _pass(1_000);
        _expect(abi.encodeWithSelector(IMarketTypes.BatchContested.selector, id, 0));
        _settle(spec, 0, false);
        vm.prank(JUDGE);
        market.uncontest(spec, 0, 0, 0);
        _expectAccepted(0);
    }

    function test_closed_paysWhatWasOnlyClaimedOrCommitted() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _claim(spec, workers[0], 0, 0);
        market.voidResolver(JUDGE);
        _commit(spec, workers[0], 0, 0, A, 100);
        vm.expectPartialRevert(IMarketTypes.RevealStillOpen.selector);
        market.settle(spec, new uint64[](1), false);
        _show(0, A);
        _pass(1_000);
        _expectAccepted(0);
    }

    function test_closed_getsNoNewWork() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        market.voidResolver(JUDGE);
        _expect(abi.encodeWithSelector(IMarketTypes.ResolverVoid.selector, JUDGE));
        _claim(spec, workers[0], 0, 0);
        spec.salt = "another";
        _expect(abi.encodeWithSelector(IMarketTypes.ResolverUnknown.selector, JUDGE));
        _post(spec);
        // Its time of notice does not begin anew.
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.ResolverVoid.selector, JUDGE));
        market.voidResolver(JUDGE);
    }

    /// @dev The liar commits in the block of the decision. It is audited and refuted, and the finder has its reward.
    function test_closed_aLastLieCostsWhatAnyDoes() public {
        _start(1, IMarketTypes.NoQuorum.Refund);
        _result(1, 0, B);
        market.voidResolver(JUDGE);
        _draw(id, 0, true);
        _result(0, 1, A);
        _show(0, B);
        _show(1, A);
        _contest(0, 0);
        _refuteSlot(0, 0);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.SlashNotRestorable.selector, 1, JUDGE));
        market.restore(1);
        _pass(90 days);
        market.dismissResolver(JUDGE);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.SlashNotRestorable.selector, 1, JUDGE));
        market.restore(1);
        registry.burnQuarantined(1);
        assertEq(_lost(1), BOND, "the bond");
        assertEq(token.balanceOf(FINDER), 10e18, "the reward");
        _settle(spec, 0, false);
        assertEq(ResultRoot.unwrap(market.resultRoot(id, 0)), A, "what was due before is accepted");
    }

    /// @dev Whoever came before may not want this judge any more. Whoever comes later only holds the batch up.
    function test_closed_excusesEarlierClaimsAlone() public {
        _start(2, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _claim(spec, workers[1], 0, 1);
        _claim(spec, workers[2], 1, 0);
        market.voidResolver(JUDGE);
        _pass(1);
        _release(spec, workers[1], 0, 1);
        _claim(spec, workers[3], 0, 1);
        _pass(601);
        _expire(spec, 1, 0);
        _expire(spec, 0, 1);
        assertEq(_lost(1) + _lost(2), 0, "nothing");
        assertEq(_lost(3), 10_000, "the penalty");
    }

    // ------------------------------------------------------------------ wrong judgements

    /// @dev The judge refutes a right result and a wrong one. Rewards that are split off later come back too.
    function test_overturn_givesBackAllOfTheSlashesThatItNames() public {
        _start(2, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _result(1, 1, B);
        _show(0, A);
        _show(1, B);
        for (uint8 slot = 0; slot < 2; slot++) {
            _contest(slot, 0);
            _contest(slot, 0);
            _refuteSlot(slot, 0);
        }
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.SlashNotRestorable.selector, 1, JUDGE));
        _overturn(1);
        market.voidResolver(JUDGE);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.NotGovernor.selector, STRANGER));
        vm.prank(STRANGER);
        _overturn(1);
        // The first of them does not rest there: it holds up no other.
        uint256[] memory ids = new uint256[](2);
        (ids[0], ids[1]) = (99, 1);
        vm.expectEmit(address(market));
        emit IMarketTypes.SlashOverturned(1);
        market.overturn(ids);
        // As a second pledge that is opened does it.
        vm.prank(address(market));
        registry.joinReward(1, STRANGER);
        market.restore(1);
        market.restore(3);
        assertEq(_lost(0), 0, "all of it is back");
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.SlashNotRestorable.selector, 2, JUDGE));
        market.restore(2);
    }

    // ------------------------------------------------------------------ dismissed

    /// @dev A judge that never ends a contest.
    function test_dismiss_freesWhatIsHeldForEver_andPaysIt() public {
        _shown();
        _contest(0, 0);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.NoticeNotOver.selector, JUDGE, 0));
        market.dismissResolver(JUDGE);
        market.voidResolver(JUDGE);
        _pass(90 days - 1);
        vm.expectPartialRevert(IMarketTypes.NoticeNotOver.selector);
        market.dismissResolver(JUDGE);
        _pass(1);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.NotGovernor.selector, STRANGER));
        vm.prank(STRANGER);
        market.dismissResolver(JUDGE);
        market.dismissResolver(JUDGE);
        vm.expectRevert(abi.encodeWithSelector(IMarketTypes.ResolverVoid.selector, JUDGE));
        _refuteSlot(0, 0);
        _settle(spec, 0, false);
        assertEq(market.credit(workers[0]), PAY, "in full");
        assertEq(_reserved(workers[0]) + _lost(0), 0, "the bond is back");
        _expectStatus(id, 0, IMarketTypes.BatchStatus.Refunded);
        assertEq(market.job(id).free + PAY + market.fees(), spec.budget, "the rest is free");
    }

    /// @dev One has shown its result, one something that cannot be a result, one nothing.
    function test_dismiss_paysOnlyWhatCanBeAResult() public {
        _start(3, IMarketTypes.NoQuorum.Refund);
        _result(0, 0, A);
        _claimAndCommit(spec, workers[1], 0, 1, B, 200e6 + 1);
        _result(2, 2, A);
        _show(0, A);
        _reveal(spec, 0, 1, B, 200e6 + 1);
        _dismiss(JUDGE);
        _settle(spec, 0, false);
        for (uint256 i = 0; i < 3; i++) {
            assertEq(market.credit(workers[i]), i == 0 ? PAY : 0, "pay");
            assertEq(_reserved(workers[i]) + _lost(i), 0, "the bond is back");
        }
    }
}
