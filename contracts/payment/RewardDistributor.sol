// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {FeeSplitter} from "./FeeSplitter.sol";
import {IConunToken} from "../interfaces/IConunToken.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {MILLION, MONTH} from "../types/Types.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";

/// @title What owners get back of protocol fees: for proven work, and for stake
/// @notice Work is rewarded at a rate on the fees that the owner itself paid, never with a share of a pot: washing work
/// takes nothing from others, and to be many gains nothing. A quarter of what a month's fees bring is shared by the
/// stake of that month, whenever they are sent here.
/// @dev It can always pay: work earns back 30 % of providers' fees, and 40 % of all fees arrive here, three quarters of
/// them for work. Fees that the market or the splitter still holds are fetched when they are needed.
contract RewardDistributor {
    using BitMaps for BitMaps.BitMap;

    /// @notice Millionths of an owner's own provider fees that its work earns back.
    uint256 public constant WORK_RATE = 300_000;
    /// @dev One part in so many of what arrives is for stake.
    uint256 private constant BASE_PART = 4;
    /// @dev Stake is looked at so often in a month.
    uint256 private constant LOOKS = 4;
    /// @dev Months in which a month can be claimed, after its end.
    uint256 private constant CLAIMABLE = 2;

    /// @param brought Wei that the month's fees bring; zero until somebody claims the month.
    /// @param paid Wei that were paid for the month, later.
    struct Month {
        uint128 brought;
        uint128 paid;
    }

    IConunToken public immutable token;
    IJobMarket public immutable market;
    IWorkerRegistry public immutable registry;
    FeeSplitter public immutable splitter;
    /// @notice Receives what nobody can claim any more.
    address public immutable research;
    /// @dev Millionths of all fees that come here.
    uint256 private immutable _SHARE;
    /// @notice The first month that can be claimed: the first whole one.
    uint256 public firstMonth;

    mapping(uint256 month => Month) private _months;
    /// @dev All stake at a month's looks, 64 bits each; zero until somebody claims the month.
    mapping(uint256 month => uint256) private _totals;
    mapping(address owner => BitMaps.BitMap) private _claimed;

    event RewardClaimed(address indexed owner, uint256 indexed month, uint256 work, uint256 base);
    event RestReleased(uint256 amount);

    error MonthNotClaimable(uint256 month, uint256 current);
    error AlreadyClaimed(address owner, uint256 month);
    error NothingToClaim(address owner, uint256 month);

    constructor(IJobMarket market_, FeeSplitter splitter_, address research_) {
        market = market_;
        token = market_.token();
        registry = market_.registry();
        splitter = splitter_;
        research = research_;
        _SHARE = splitter_.REWARDS_SHARE();
        firstMonth = block.timestamp / MONTH + 1;
    }

    /// @notice Pays an owner what one month earned it, in the two months after; anyone may call.
    function claim(address owner, uint256 month) external returns (uint256 work, uint256 base) {
        _requireClaimable(month);
        if (_claimed[owner].get(month)) revert AlreadyClaimed(owner, month);
        uint256 totals = _totals[month];
        if (totals == 0) {
            _totals[month] = totals = _totalsOf(month);
            _months[month].brought = uint128(arrivedIn(month));
        }
        (work, base) = _earned(owner, month, totals, _months[month].brought);
        uint256 amount = work + base;
        if (amount == 0) revert NothingToClaim(owner, month);
        uint256 held = token.balanceOf(address(this));
        if (amount > held) held = _fetch();
        // Only where governance sends fees elsewhere there can be too little.
        if (amount > held) {
            amount = held;
            work = Math.min(work, amount);
            base = amount - work;
        }
        _claimed[owner].set(month);
        _months[month].paid += uint128(amount);
        emit RewardClaimed(owner, month, work, base);
        token.transfer(owner, amount);
    }

    /// @notice Sends what nobody can claim any more to research; anyone may call.
    function releaseRest() external returns (uint256 amount) {
        uint256 current = block.timestamp / MONTH;
        (uint256 arrived, uint256 paid) = (0, 0);
        for (uint256 month = current - CLAIMABLE; month <= current; month++) {
            arrived += arrivedIn(month);
            paid += _months[month].paid;
        }
        uint256 owed = arrived > paid ? arrived - paid : 0;
        uint256 held = token.balanceOf(address(this));
        if (owed >= held) return 0;
        amount = held - owed;
        emit RestReleased(amount);
        token.transfer(research, amount);
    }

    /// @notice What `claim` would pay now, in wei; nothing where it was claimed, or cannot be.
    function claimable(address owner, uint256 month) external view returns (uint256 work, uint256 base) {
        if (!_isClaimable(month) || _claimed[owner].get(month)) return (0, 0);
        uint256 totals = _totals[month];
        return _earned(owner, month, totals == 0 ? _totalsOf(month) : totals, arrivedIn(month));
    }

    /// @notice Wei that the fees of a month bring for rewards, whether they are here or on their way.
    function arrivedIn(uint256 month) public view returns (uint256) {
        return (market.feesIn(month) * _SHARE) / MILLION;
    }

    // ------------------------------------------------------------------ internal

    /// @return Wei that are here afterwards.
    function _fetch() private returns (uint256) {
        market.collectFees();
        splitter.split();
        return token.balanceOf(address(this));
    }

    function _isClaimable(uint256 month) private view returns (bool) {
        uint256 current = block.timestamp / MONTH;
        return month >= firstMonth && month < current && month + CLAIMABLE >= current;
    }

    function _requireClaimable(uint256 month) private view {
        if (!_isClaimable(month)) revert MonthNotClaimable(month, block.timestamp / MONTH);
    }

    function _earned(
        address owner,
        uint256 month,
        uint256 totals,
        uint256 brought
    ) private view returns (uint256 work, uint256 base) {
        work = (market.feesOf(owner, month) * WORK_RATE) / MILLION;
        uint256 part = brought / BASE_PART / LOOKS;
        if (part == 0) return (work, 0);
        for (uint256 look = 0; look < LOOKS; look++) {
            uint256 total = uint64(totals >> (look * 64));
            if (total != 0) base += (part * registry.stakeAt(owner, _timeOf(month, look))) / total;
        }
    }

    function _totalsOf(uint256 month) private view returns (uint256 totals) {
        for (uint256 look = 0; look < LOOKS; look++) {
            totals |= registry.totalStakeAt(_timeOf(month, look)) << (look * 64);
        }
    }

    /// @dev The last second of each quarter of a month. Unbonding takes nearly as long as a quarter, so stake cannot
    /// count for many.
    function _timeOf(uint256 month, uint256 look) private pure returns (uint256) {
        return month * MONTH + ((look + 1) * MONTH) / LOOKS - 1;
    }
}
