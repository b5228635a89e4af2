// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Asking} from "./Asking.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {IDisputeGame} from "../../../../contracts/interfaces/IDisputeGame.sol";
import {IWorkerRegistry} from "../../../../contracts/interfaces/IWorkerRegistry.sol";
import {AllotmentId} from "../../../../contracts/types/Types.sol";

/// @dev Owners and their stake; governance and guardian within their bounds.
abstract contract Owning is Asking {
    // ------------------------------------------------------------------ stake

    function _stakeMore() internal {
        uint256 owner = _below(OWNERS);
        // Now and then so much that it would matter in lotteries that have begun.
        _stakeFor(owner, _between(1, _chance(70) ? 1_000e6 : STAKE / 2));
    }

    function _stakeFor(uint256 owner, uint256 units) internal {
        address payer = _chance(70) ? owners[owner] : SPONSOR;
        bytes memory data = abi.encodeCall(IWorkerRegistry.stake, (owners[owner], units * UNIT));
        _require(_call(payer, address(registry), 0, data), "anyone may stake for anyone");
        tokens[payer] -= units * UNIT;
        _bookStake(owner, stakes[owner] + units);
    }

    function _unbond() internal returns (bool) {
        uint256 owner = _below(OWNERS);
        uint256 free = stakes[owner] - allotted[owner];
        if (free == 0) return false;
        uint256 units = _between(1, free > 500e6 ? 500e6 : free);
        bytes memory data = abi.encodeCall(IWorkerRegistry.unbond, (units));
        _require(_call(owners[owner], address(registry), 0, data), "free stake can leave");
        _bookStake(owner, stakes[owner] - units);
        unbonding += units;
        unbondings[owner].push(UnbondingBook(uint64(units), uint32(time + UNBONDING)));
        return true;
    }

    function _withdrawUnbonded(uint256 owner, uint256 number) internal returns (bool) {
        UnbondingBook storage book = unbondings[owner][number];
        if (book.units == 0 || time < book.readyAt) return false;
        bytes memory data = abi.encodeCall(IWorkerRegistry.withdrawUnbonded, (owners[owner], number));
        _require(_call(STRANGER, address(registry), 0, data), "11: what is unbonded is paid out");
        unbonding -= book.units;
        tokens[owners[owner]] += book.units * UNIT;
        book.units = 0;
        _count(Count.Unbonded);
        return true;
    }

    function _setCap() internal {
        (uint256 owner, uint256 scope) = (_below(OWNERS), _below(SCOPES));
        uint256 cap = _between(ALLOTTED / 2, 3 * ALLOTTED);
        bytes memory data = abi.encodeCall(IWorkerRegistry.setMarketCap, (_scope(scope), cap));
        _require(_call(owners[owner], address(registry), 0, data), "a cap is set");
        caps[owner][scope] = cap;
    }

    function _setAllotment() internal returns (bool) {
        uint256 id = _between(1, lastAllotment);
        AllotmentBook storage book = allotments[id];
        if (book.revoked) return false;
        uint256 units = book.reserved + _below(ALLOTTED);
        if (units > book.units) {
            uint256 more = units - book.units;
            bool fits = capUsed[book.owner][book.scope] + more <= caps[book.owner][book.scope];
            if (!fits || stakes[book.owner] - allotted[book.owner] < more) return false;
        }
        bytes memory data = abi.encodeCall(IWorkerRegistry.setAllotment, (AllotmentId.wrap(uint32(id)), units));
        _require(_call(owners[book.owner], address(registry), 0, data), "an allotment is set");
        _bookAllotted(book.owner, book.scope, int256(units) - int256(uint256(book.units)));
        book.units = uint64(units);
        return true;
    }

    function _revoke() internal returns (bool) {
        uint256 id = _between(1, lastAllotment);
        AllotmentBook storage book = allotments[id];
        if (book.revoked) return false;
        bytes memory data = abi.encodeCall(IWorkerRegistry.revoke, (AllotmentId.wrap(uint32(id))));
        _require(_call(owners[book.owner], address(registry), 0, data), "an operator is let go");
        _bookAllotted(book.owner, book.scope, -int256(uint256(book.units - book.reserved)));
        book.revoked = true;
        allotmentOf[book.operator][book.scope] = 0;
        return true;
    }

    /// @dev An operator that was let go comes back.
    function _authorise() internal returns (bool) {
        (uint256 operator, uint256 scope) = (_below(OPERATORS), _below(SCOPES));
        uint256 owner = _employerOf(operator);
        if (allotmentOf[operator][scope] != 0) return false;
        uint256 units = ALLOTTED / 2;
        if (capUsed[owner][scope] + units > caps[owner][scope]) return false;
        if (stakes[owner] - allotted[owner] < units) return false;
        bytes memory signature =
            operator < OWNERS ? bytes("") : _agreement(owners[owner], operators[operator], _scope(scope));
        bytes memory data = abi.encodeCall(
            IWorkerRegistry.authorise,
            (operators[operator], _scope(scope), units, type(uint256).max, signature)
        );
        _require(_call(owners[owner], address(registry), 0, data), "an operator is authorised");
        _bookAllotment(lastAllotment + 1, operator, scope, units);
        return true;
    }

    // ------------------------------------------------------------------ quarantine

    /// @dev Anyone burns what has rested: the reward goes out, at most half, and the rest is gone.
    function _burnQuarantined(uint256 number) internal returns (bool) {
        QuarantineBook storage book = quarantine[number];
        if (book.ended || time < book.releaseAt) return false;
        bytes memory data = abi.encodeCall(IWorkerRegistry.burnQuarantined, (number + 1));
        uint256 held = token.balanceOf(book.beneficiary);
        bool success = _call(STRANGER, address(registry), 0, data);
        uint256 got = token.balanceOf(book.beneficiary) - held;
        _require(success && got == book.reward * UNIT, "6: whoever contested alone has the reward");
        quarantined -= book.units;
        _burn(book.units - book.reward);
        if (book.reward != 0) tokens[book.beneficiary] += book.reward * UNIT;
        book.ended = true;
        _count(Count.Burned);
        return true;
    }

    /// @dev What a closed resolver slashed goes back, where governance says so.
    function _restore(uint256 number) internal returns (bool) {
        QuarantineBook storage book = quarantine[number];
        if (book.ended || closedSince[book.scope] == 0) return false;
        uint256[] memory ids = new uint256[](1);
        ids[0] = number + 1;
        _require(_call(GOVERNOR, address(market), 0, abi.encodeCall(market.overturn, (ids))), "a slash is overturned");
        bytes memory data = abi.encodeCall(market.restore, (number + 1));
        _require(_call(STRANGER, address(market), 0, data), "a slash that was overturned goes back");
        quarantined -= book.units;
        _bookStake(book.owner, stakes[book.owner] + book.units);
        book.ended = true;
        _count(Count.Restored);
        return true;
    }

    // ------------------------------------------------------------------ governance

    function _setTerms() internal {
        uint32 requesterFee = uint32(_below(50_001));
        IMarketTypes.Terms memory values = IMarketTypes.Terms({
            requesterFee: requesterFee,
            providerFee: uint32(_below(requesterFee < 25_000 ? 2 * requesterFee + 1 : 50_001)),
            expiryFloor: uint56(_chance(80) ? _below(1e6) : _below(40e6)),
            expiryRate: uint32(_below(1_000_001)),
            lonelyShare: uint32(_below(1_000_001))
        });
        _require(_call(GOVERNOR, address(market), 0, abi.encodeCall(market.setTerms, (values))), "terms are set");
        terms = values;
        termsNumber++;
    }

    function _setFeeReceiver() internal {
        address receiver = feeReceiver == FEES ? OTHER_FEES : FEES;
        bytes memory data = abi.encodeCall(market.setFeeReceiver, (receiver));
        _require(_call(GOVERNOR, address(market), 0, data), "the receiver is set");
        feeReceiver = receiver;
    }

    /// @param since Now, or a time before the episode.
    function _closeResolver(uint256 scope, uint256 since) internal returns (bool) {
        if (closedSince[scope] != 0) return false;
        vm.warp(since);
        bytes memory data = abi.encodeCall(market.voidResolver, (_scope(scope)));
        _require(_call(GOVERNOR, address(market), 0, data), "a resolver is closed");
        vm.warp(time);
        closedSince[scope] = since;
        return true;
    }

    /// @dev No episode lasts for the time of notice: the resolver counts as closed before it began.
    function _voidResolver(uint256 scope) internal returns (bool) {
        if (!_closeResolver(scope, time - 90 days)) return false;
        bytes memory data = abi.encodeCall(market.dismissResolver, (_scope(scope)));
        _require(_call(GOVERNOR, address(market), 0, data), "a resolver is voided");
        (isVoid[scope], voidSince[scope]) = (true, time);
        _count(Count.Voided);
        return true;
    }

    function _stopClaims() internal returns (bool) {
        if (stoppedUntil != 0) return false;
        uint32 duration = uint32(_between(1, 3_000));
        bytes memory data = abi.encodeCall(market.stopClaims, (duration));
        _require(_call(GUARDIAN, address(market), 0, data), "the guardian stops claims");
        (stoppedSince, stoppedUntil) = (time, time + duration);
        _count(Count.Stopped);
        return true;
    }

    function _nameDefender() internal {
        address owner = owners[_below(OWNERS)];
        bytes memory data = abi.encodeCall(IDisputeGame.setDefender, (_chance(70) ? hub : address(0)));
        _require(_call(owner, address(resolvers[_below(2)]), 0, data), "a defender is named");
    }
}
