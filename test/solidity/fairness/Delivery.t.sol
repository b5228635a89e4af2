// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {DemandTest} from "../dispute/DemandTest.sol";
import {IDemands} from "../../../contracts/interfaces/IDemands.sol";
import {IDisputeGame} from "../../../contracts/interfaces/IDisputeGame.sol";
import {IMarketDelivery} from "../../../contracts/interfaces/IMarketDelivery.sol";
import {IMarketTypes} from "../../../contracts/interfaces/IMarketTypes.sol";
import {JobId, ResultRoot} from "../../../contracts/types/Types.sol";

/// @notice A result of a job that names a keeper is paid when its outputs are there, or were shown, and not before.
contract DeliveryTest is DemandTest {
    uint256 private constant KEY = 0x4EE9;

    IMarketDelivery private deliveries;
    bytes32 private root;
    /// @dev What the same result earns, and costs, in a job without a keeper.
    uint256 private pay;
    uint256 private cost;
    /// @dev What the first worker had before the job with a keeper.
    uint256 private had;

    function _begin(uint256 outputSize, uint8 replicas) private {
        deliveries = IMarketDelivery(address(market));
        _stage(1, outputSize, 10, 10);
        root = _root();
        _end();
        pay = had = token.balanceOf(workers[0]);
        cost = spec.budget - market.job(id).free;
        assertGt(pay, 0, "the pay without a keeper");
        spec.extension = bytes32(uint256(uint160(vm.addr(KEY))));
        (spec.replicas, spec.maxReplicas) = (replicas, replicas);
        id = _post(spec);
        for (uint8 i = 0; i < replicas; i++) _claimAndCommit(spec, workers[i], 0, i, root, 3 * LENGTH);
        _draw(id, 0, false);
    }

    function _end() private {
        _pass(spec.challengeWindow);
        _settle(spec, 0, true);
    }

    function _earned() private view returns (uint256) {
        return token.balanceOf(workers[0]) - had;
    }

    /// @dev A receipt as EIP-712 has it, written out once more.
    function _sign(uint256 key, JobId job, uint64 batch, bytes32 signed) private view returns (bytes memory) {
        bytes32 domain = keccak256(
            abi.encode(
                keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"),
                keccak256("CONUN deliveries"),
                keccak256("1"),
                block.chainid,
                market
            )
        );
        bytes32 typehash = keccak256("Receipt(bytes32 jobId,uint64 batch,bytes32 resultRoot)");
        bytes32 receipt = keccak256(abi.encode(typehash, job, batch, signed));
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(key, keccak256(abi.encodePacked(hex"1901", domain, receipt)));
        return abi.encodePacked(r, s, v);
    }

    function _revealWith(bytes memory signature) private {
        bytes[] memory signatures = new bytes[](1);
        signatures[0] = signature;
        deliveries.revealAndDeliver(spec, _openings(0, 0, root, 3 * LENGTH), signatures);
    }

    function _deliver(address sender, bytes32 delivered, bytes memory signature) private {
        IMarketDelivery.Receipt[] memory receipts = new IMarketDelivery.Receipt[](1);
        receipts[0] = IMarketDelivery.Receipt(0, ResultRoot.wrap(delivered), signature);
        vm.prank(sender);
        deliveries.deliver(spec, receipts);
    }

    function _chunks(uint64 position, uint32 index) private view returns (IDemands.Answer[] memory chunks) {
        chunks = new IDemands.Answer[](1);
        chunks[0] = _answerTo(_output(position, index));
    }

    function test_worker_isPaidAtTheEndOfTheWindowWithAReceipt() public {
        _begin(100, 1);
        _revealWith(_sign(KEY, id, 0, root));
        assertEq(_earned(), 0, "before the window is over");
        _end();
        assertEq(_earned(), pay, "pay");
        _deliver(STRANGER, root, _sign(KEY, id, 0, root));
        assertEq(_earned(), pay, "a second receipt");
    }

    function test_worker_thatKeepsTheOutputsHasNothing_andRefusingSavesNothing() public {
        _begin(100, 1);
        _revealWith("");
        _end();
        _pass(3650 days);
        assertEq(_earned() + market.credit(workers[0]), 0, "pay");
        assertEq(_reserved(workers[0]), 0, "its bond");
        assertEq(deliveries.delivery(id, 0, 0).withheld, pay, "withheld");
        _close(spec, REQUESTER);
        vm.expectPartialRevert(IMarketTypes.NothingToRefund.selector);
        market.refund(spec, REQUESTER);
        uint256 owed = spec.budget - cost + spec.budget + market.fees();
        // The first job and the one of the set-up are open still.
        assertEq(token.balanceOf(address(market)), owed + pay, "the pay stays in the market");

        _deliver(STRANGER, root, _sign(KEY, id, 0, root));
        assertEq(_earned(), pay, "a late receipt");
        assertEq(token.balanceOf(address(market)), owed, "and nothing else leaves");
        _deliver(STRANGER, root, _sign(KEY, id, 0, root));
        assertEq(_earned(), pay, "once");
    }

    function test_receipt_holdsForItsKeeperJobBatchAndRootAlone() public {
        _begin(100, 1);
        _revealWith("");
        bytes[5] memory wrong = [
            _sign(KEY + 1, id, 0, root),
            _sign(KEY, JobId.wrap(keccak256("other")), 0, root),
            _sign(KEY, id, 1, root),
            _sign(KEY, id, 0, ~root),
            bytes("")
        ];
        for (uint256 i = 0; i < wrong.length; i++) {
            vm.expectPartialRevert(IMarketDelivery.ReceiptInvalid.selector);
            _deliver(workers[0], root, wrong[i]);
        }
        bytes memory other = _sign(KEY, id, 0, ~root);
        vm.expectPartialRevert(IMarketDelivery.NothingToDeliver.selector);
        _deliver(STRANGER, ~root, other);
        // A keeper of the worker's own choice is another job's.
        spec.extension = bytes32(uint256(uint160(workers[0])));
        vm.expectPartialRevert(IMarketDelivery.NothingToDeliver.selector);
        _deliver(workers[0], root, "");
        assertFalse(deliveries.delivery(id, 0, 0).delivered, "delivered");
    }

    function test_keeper_cannotTakeAReceiptBackByGettingCode() public {
        _begin(100, 1);
        vm.etch(vm.addr(KEY), hex"fe");
        _revealWith(_sign(KEY, id, 0, root));
        _end();
        assertEq(_earned(), pay, "pay");
    }

    function test_requester_needsNoSignature_andOneWordPaysAllWhoAgree() public {
        _begin(100, 2);
        for (uint8 i = 0; i < 2; i++) _reveal(spec, 0, i, root, 3 * LENGTH);
        _end();
        _deliver(REQUESTER, root, "");
        assertEq(_earned(), pay, "the first");
        assertEq(token.balanceOf(workers[1]), pay, "the second");
    }

    function test_stranger_cannotKeepAReceiptOutByRevealingFirst() public {
        _begin(100, 1);
        _reveal(spec, 0, 0, root, 3 * LENGTH);
        _revealWith(_sign(KEY, id, 0, root));
        _end();
        assertEq(_earned(), pay, "pay");
    }

    function test_receipt_ofARefutedResultIsNotTheNextOnes() public {
        _begin(100, 1);
        _revealWith(_sign(KEY, id, 0, root));
        vm.prank(address(disputes));
        market.contest(spec, 0, 0, 0);
        vm.prank(address(disputes));
        market.refute(spec, 0, 0, 0, WATCHER);
        _claim(spec, workers[1], 0, 0);
        assertFalse(deliveries.delivery(id, 0, 0).delivered, "delivered");
    }

    /// hardhat-config: default.fuzz.runs = 12
    function testFuzz_worker_isPaidForShowingAllAndNotBefore(uint256 size, bool late) public {
        // Around the ends of chunks.
        size = (size % 4) * CHUNK + ((size >> 8) % 3);
        _begin(size == 0 ? 0 : size - 1, 1);
        _revealWith("");
        if (late) _end();
        for (uint64 position = 0; position < 3; position++) {
            for (uint32 index = 0; index == 0 || index * CHUNK < outputs[position].length; index++) {
                assertFalse(deliveries.delivery(id, 0, 0).delivered, "before the last chunk");
                deliveries.showOutputs(spec, 0, 0, position, index, _chunks(position, index));
            }
        }
        if (!late) _end();
        assertEq(_earned(), pay, "pay");
    }

    function test_showing_leavesNothingOutAndChangesNothing() public {
        _begin(CHUNK + 1, 1);
        IDemands.Answer[] memory chunks = _chunks(0, 0);
        vm.expectPartialRevert(IMarketDelivery.NothingToDeliver.selector);
        deliveries.showOutputs(spec, 0, 0, 0, 0, chunks);
        _revealWith("");
        deliveries.showOutputs(spec, 0, 0, 0, 0, chunks);

        chunks = _chunks(2, 0);
        vm.expectRevert(abi.encodeWithSelector(IMarketDelivery.OutputsOutOfOrder.selector, id, 0, 0, 1, 0));
        deliveries.showOutputs(spec, 0, 0, 2, 0, chunks);
        vm.expectPartialRevert(IDisputeGame.LeafInvalid.selector);
        deliveries.showOutputs(spec, 0, 0, 1, 0, chunks);
        chunks = _chunks(1, 0);
        chunks[0].data[7] ^= 0x01;
        vm.expectPartialRevert(IDemands.RegionUnknown.selector);
        deliveries.showOutputs(spec, 0, 0, 1, 0, chunks);

        chunks = new IDemands.Answer[](3);
        (chunks[0], chunks[1], chunks[2]) = (_chunks(1, 0)[0], _chunks(1, 1)[0], _chunks(2, 0)[0]);
        deliveries.showOutputs(spec, 0, 0, 1, 0, chunks);
        assertTrue(deliveries.delivery(id, 0, 0).delivered, "the rest in one call");
    }

    function test_job_withoutAKeeperHasNoDelivery() public {
        deliveries = IMarketDelivery(address(market));
        vm.expectPartialRevert(IMarketDelivery.KeeperNone.selector);
        _deliver(REQUESTER, root, "");
    }
}
