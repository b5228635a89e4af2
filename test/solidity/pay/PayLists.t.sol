// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "../../../contracts/pay/Funds.sol";
import {PayLists} from "../../../contracts/pay/PayLists.sol";
import {Dollar, SilentDollar} from "../economy/Coins.sol";
import {Test} from "../lib/Test.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

/// @dev A token that calls back whoever pays with it.
contract CallingDollar is Dollar {
    bytes private _call;

    function callBack(bytes calldata data) external {
        _call = data;
    }

    function transfer(address, uint256) public override returns (bool) {
        (bool ok, bytes memory why) = msg.sender.call(_call);
        if (ok) return true;
        assembly {
            revert(add(why, 32), mload(why))
        }
    }
}

/// @notice A list pays each row once, and never more than was put into it, whatever tree its payer has made.
contract PayListsTest is Test {
    /// @dev What another list holds: no test may touch it.
    uint128 private constant OTHERS = 1000;

    PayLists private _lists = new PayLists();
    Dollar private _dollar = new Dollar();
    address private _payer = makeAddr("payer");
    uint256 private _keys;

    PayLists.Row[4] private _rows;
    /// @dev Four leaves, then their two parents.
    PayLists.Node[6] private _nodes;

    function setUp() public {
        _fund(_dollar);
        _post(_list([OTHERS, 0, 0, 0]));
    }

    function _fund(Dollar token) private {
        token.mint(_payer, type(uint160).max);
        vm.prank(_payer);
        token.approve(address(_lists), type(uint256).max);
    }

    function _parent(PayLists.Node memory a, PayLists.Node memory b) private pure returns (PayLists.Node memory) {
        return PayLists.Node(keccak256(abi.encode(a, b)), a.sum + b.sum);
    }

    function _list(uint128[4] memory amounts) private returns (PayLists.List memory) {
        for (uint32 i = 0; i < 4; ++i) _rows[i] = PayLists.Row(i, address(uint160(0x1000 + i)), amounts[i], 0);
        return _listOfRows();
    }

    function _listOfRows() private returns (PayLists.List memory) {
        for (uint256 i = 0; i < 4; ++i) _nodes[i] = PayLists.Node(keccak256(abi.encode(_rows[i])), _rows[i].amount);
        _nodes[4] = _parent(_nodes[0], _nodes[1]);
        _nodes[5] = _parent(_nodes[2], _nodes[3]);
        PayLists.Node memory top = _parent(_nodes[4], _nodes[5]);
        uint40 until = uint40(vm.getBlockTimestamp() + 30 days);
        return PayLists.List(_payer, bytes32(++_keys), address(_dollar), top.hash, top.sum, 2, until);
    }

    function _post(PayLists.List memory list) private returns (PayLists.List memory) {
        vm.prank(list.payer);
        _lists.post(list, "", "");
        return list;
    }

    function _posted() private returns (PayLists.List memory) {
        return _post(_list([uint128(1), 2, 4, 8]));
    }

    function _path(uint256 index) private view returns (PayLists.Node[] memory path) {
        path = new PayLists.Node[](2);
        (path[0], path[1]) = (_nodes[index ^ 1], _nodes[5 - index / 2]);
    }

    function _claim(PayLists.List memory list, uint256 index) private {
        _lists.claim(list, _rows[index], _path(index));
    }

    function _expectInvalid(uint32 index) private {
        vm.expectRevert(abi.encodeWithSelector(PayLists.RowInvalid.selector, index));
    }

    function _expectEmpty(PayLists.List memory list) private {
        vm.expectRevert(abi.encodeWithSelector(PayLists.ListEmpty.selector, keccak256(abi.encode(list))));
    }

    function _held() private view returns (uint256) {
        return _dollar.balanceOf(address(_lists)) - OTHERS;
    }

    function testFuzz_claim_paysEachRowOnceInAnyOrder(uint120[4] memory amounts, uint8[8] memory order) public {
        PayLists.List memory list = _post(_list([uint128(amounts[0]) + 1, amounts[1], amounts[2], amounts[3]]));
        uint256 bits;
        for (uint256 i = 0; i < 8; ++i) {
            _claim(list, order[i] % 4);
            bits |= uint256(1) << (order[i] % 4);
        }
        bytes32 id = _lists.listId(list);
        uint256 left = list.total;
        for (uint32 i = 0; i < 4; ++i) {
            bool isPaid = (bits >> i) & 1 == 1;
            assertEq(_lists.isClaimed(id, i), isPaid);
            assertEq(_dollar.balanceOf(_rows[i].to), isPaid ? _rows[i].amount : 0);
            if (isPaid) left -= _rows[i].amount;
        }
        (, uint256 booked) = _lists.accounts(id);
        assertEq(booked, left);
        assertEq(_held(), left);
        assertEq(_lists.claimedWords(id, 2)[0], bits);
    }

    function test_claim_refusesARowThatWasChanged() public {
        PayLists.List memory list = _posted();
        for (uint256 field = 0; field < 4; ++field) {
            PayLists.Row memory row = _rows[0];
            if (field == 0) row.index = 1;
            if (field == 1) row.to = _payer;
            if (field == 2) row.amount = 2;
            if (field == 3) row.message = "other";
            _expectInvalid(row.index);
            _lists.claim(list, row, _path(0));
        }
    }

    function test_claim_refusesMoneyTakenFromASibling() public {
        PayLists.List memory list = _posted();
        PayLists.Node[] memory path = _path(0);
        (path[0].sum, path[1].sum) = (path[0].sum + 1, path[1].sum - 1);
        _expectInvalid(0);
        _lists.claim(list, _rows[0], path);
    }

    /// @dev Else the first to come would have all, and a row's proof would promise nothing.
    function test_claim_refusesAllRowsOfAListThatHoldsTooLittle() public {
        PayLists.List memory list = _list([uint128(1), 2, 4, 8]);
        list.total = 14;
        _post(list);
        for (uint32 i = 0; i < 4; ++i) {
            _expectInvalid(i);
            _claim(list, i);
        }
    }

    function test_claim_refusesRowsBelowAnUnderstatedSum_andPaysTheOthers() public {
        PayLists.List memory list = _list([uint128(1), 2, 4, 8]);
        _nodes[5].sum = 8;
        PayLists.Node memory top = _parent(_nodes[4], _nodes[5]);
        (list.root, list.total) = (top.hash, top.sum);
        _post(list);
        _expectInvalid(3);
        _claim(list, 3);
        _claim(list, 0);
        _claim(list, 1);
        assertEq(_held(), 8);
    }

    function test_claim_refusesSumsThatWrapAround() public {
        PayLists.List memory list = _list([uint128(5), 0, 0, 0]);
        PayLists.Node[] memory path = new PayLists.Node[](1);
        path[0] = PayLists.Node(0, type(uint128).max - 3);
        (list.root, list.total, list.depth) = (keccak256(abi.encode(_nodes[0], path[0])), 1, 1);
        _post(list);
        _expectInvalid(0);
        _lists.claim(list, _rows[0], path);
    }

    /// @dev Two rows with one index would share a bit, and one of them could never be paid after it was shown.
    function test_claim_refusesAnIndexThatIsNotTheRowsPlace() public {
        _list([uint128(1), 2, 4, 8]);
        (_rows[1].index, _rows[2].index) = (0, 6);
        PayLists.List memory list = _post(_listOfRows());
        _expectInvalid(0);
        _claim(list, 1);
        _expectInvalid(6);
        _claim(list, 2);
    }

    /// @dev A leaf and a node are hashed alike: only the depth tells them apart.
    function test_claim_refusesARowAboveTheLeaves() public {
        PayLists.List memory list = _list([uint128(1), 2, 4, 8]);
        PayLists.Node[] memory path = new PayLists.Node[](1);
        path[0] = _nodes[5];
        PayLists.Node memory top = _parent(_nodes[0], _nodes[5]);
        (list.root, list.total) = (top.hash, top.sum);
        _post(list);
        _expectInvalid(0);
        _lists.claim(list, _rows[0], path);
    }

    function test_claim_refusesAListThatNobodyPaid() public {
        PayLists.List memory list = _list([uint128(1), 0, 4, 8]);
        for (uint256 i = 0; i < 2; ++i) {
            _expectEmpty(list);
            _claim(list, i);
        }
    }

    function test_claim_aBlockedReceiverHoldsUpNoOther() public {
        PayLists.List memory list = _posted();
        _dollar.block_(_rows[0].to);
        vm.expectRevert();
        _claim(list, 0);
        _claim(list, 1);
        assertFalse(_lists.isClaimed(_lists.listId(list), 0));
        assertEq(_held(), 13);
    }

    function test_claim_manyInOneCall_someOfThemPaidBefore() public {
        PayLists.List memory list = _posted();
        _claim(list, 2);
        bytes[] memory calls = new bytes[](5);
        for (uint256 i = 0; i < 5; ++i) calls[i] = abi.encodeCall(_lists.claim, (list, _rows[i % 4], _path(i % 4)));
        _lists.multicall(calls);
        assertEq(_held(), 0);
        assertEq(_dollar.balanceOf(_rows[2].to), 4);
    }

    function test_claim_aTokenThatReturnsNothing() public {
        Dollar silent = Dollar(address(new SilentDollar()));
        silent.mint(_payer, 15);
        vm.prank(_payer);
        SilentDollar(address(silent)).approve(address(_lists), 15);
        PayLists.List memory list = _list([uint128(1), 2, 4, 8]);
        list.token = address(silent);
        _claim(_post(list), 3);
        assertEq(silent.balanceOf(_rows[3].to), 8);
    }

    function test_claim_aTokenCannotCallBack() public {
        CallingDollar calling = new CallingDollar();
        _fund(calling);
        PayLists.List memory list = _list([uint128(1), 2, 4, 8]);
        list.token = address(calling);
        _post(list);
        calling.callBack(abi.encodeCall(_lists.claim, (list, _rows[1], _path(1))));
        vm.expectRevert(ReentrancyGuardTransient.ReentrancyGuardReentrantCall.selector);
        _claim(list, 0);
    }

    function test_post_oneListForEachKeyOfAPayer() public {
        PayLists.List memory first = _posted();
        bytes32 id = _lists.listId(first);
        assertEq(_lists.listOf(_payer, first.key), id);
        (uint256 postedAt, ) = _lists.accounts(id);
        assertEq(postedAt, vm.getBlockTimestamp());
        skip(1);
        PayLists.List memory second = _list([uint128(3), 2, 4, 8]);
        second.key = first.key;
        vm.expectRevert(abi.encodeWithSelector(PayLists.ListRepeated.selector, id));
        _post(second);

        _payer = makeAddr("another payer");
        _fund(_dollar);
        second.payer = _payer;
        _post(second);
        assertEq(_held(), 32);
    }

    function test_post_onlyThePayer() public {
        PayLists.List memory list = _list([uint128(1), 2, 4, 8]);
        vm.expectRevert(abi.encodeWithSelector(PayLists.NotThePayer.selector, _payer));
        _lists.post(list, "", "");
    }

    function test_post_refusesWhatIsEmptyTooDeepOrOver() public {
        for (uint256 fault = 0; fault < 3; ++fault) {
            PayLists.List memory list = _list([uint128(1), 2, 4, 8]);
            if (fault == 0) list.total = 0;
            if (fault == 1) list.depth = 33;
            if (fault == 2) list.until = uint40(vm.getBlockTimestamp());
            vm.expectRevert(PayLists.ListInvalid.selector);
            _post(list);
        }
    }

    function test_post_refusesATokenThatTakesAFee() public {
        _dollar.setFee(10_000);
        PayLists.List memory list = _list([uint128(100), 0, 0, 0]);
        vm.expectRevert(abi.encodeWithSelector(Funds.TokenTakesFee.selector, address(_dollar)));
        _post(list);
    }

    function test_claim_aFeeThatBeginsLaterIsNotPaidByOtherRows() public {
        PayLists.List memory list = _post(_list([uint128(100), 200, 0, 0]));
        _dollar.setFee(10_000);
        _claim(list, 0);
        assertEq(_dollar.balanceOf(_rows[0].to), 99);
        assertEq(_held(), 200);
    }

    function test_reclaim_onlyThePayerAtTheEnd_andOnlyOnce() public {
        PayLists.List memory list = _posted();
        vm.warp(list.until - 1);
        vm.expectRevert(abi.encodeWithSelector(PayLists.ListNotOver.selector, list.until));
        vm.prank(_payer);
        _lists.reclaim(list);

        skip(1);
        vm.expectRevert(abi.encodeWithSelector(PayLists.NotThePayer.selector, _payer));
        _lists.reclaim(list);
        _claim(list, 3);
        uint256 before = _dollar.balanceOf(_payer);
        vm.startPrank(_payer);
        _lists.reclaim(list);
        assertEq(_dollar.balanceOf(_payer) - before, 7);
        _expectEmpty(list);
        _lists.reclaim(list);
        _expectEmpty(list);
        _claim(list, 0);
        assertEq(_held(), 0);
    }

    function test_reclaim_notByNamingAnEarlierEnd() public {
        PayLists.List memory list = _posted();
        list.until = uint40(vm.getBlockTimestamp());
        _expectEmpty(list);
        vm.prank(_payer);
        _lists.reclaim(list);
    }
}
