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
    /// @dev All stake is remembered in so many units, a hundredth of a CON, rounded up: then it has 40 bits.
    uint256 private constant GRAIN = 10_000;
    uint256 private constant TOTAL_BITS = 40;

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

    /// @dev Low to high: all stake at each of a month's looks, and wei that are shared at each. Zero until somebody
    /// claims the month.
    mapping(uint256 month => uint256 word) private _months;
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
        uint256 word = _months[month];
        if (!_isClaimable(month, word)) revert MonthNotClaimable(month, block.timestamp / MONTH);
        if (_claimed[owner].get(month)) revert AlreadyClaimed(owner, month);
        if (word == 0) _months[month] = word = _wordOf(month);
        (work, base) = _earned(owner, month, word);
        if (work + base == 0) revert NothingToClaim(owner, month);
        _claimed[owner].set(month);
        try token.transfer(owner, work + base) {} catch {
            market.collectFees();
            splitter.split();
            // Only where governance sends fees elsewhere there can be too little.
            uint256 held = token.balanceOf(address(this));
            work = Math.min(work, held);
            base = Math.min(base, held - work);
            token.transfer(owner, work + base);
        }
        emit RewardClaimed(owner, month, work, base);
    }

    /// @notice Sends to research what is here beyond all that this month and those that can be claimed bring; anyone
    /// may call.
    function releaseRest() external returns (uint256 amount) {
        uint256 current = block.timestamp / MONTH;
        uint256 kept = 0;
        for (uint256 month = current - CLAIMABLE; month <= current; month++) kept += arrivedIn(month);
        uint256 held = token.balanceOf(address(this));
        if (kept >= held) return 0;
        amount = held - kept;
        emit RestReleased(amount);
        token.transfer(research, amount);
    }

    /// @notice What `claim` would pay now, in wei; nothing where it was claimed, or cannot be.
    function claimable(address owner, uint256 month) external view returns (uint256 work, uint256 base) {
        uint256 word = _months[month];
        if (!_isClaimable(month, word) || _claimed[owner].get(month)) return (0, 0);
        return _earned(owner, month, word == 0 ? _wordOf(month) : word);
    }

    /// @notice Wei that the fees of a month bring for rewards, whether they are here or on their way.
    function arrivedIn(uint256 month) public view returns (uint256) {
        return (market.feesIn(month) * _SHARE) / MILLION;
    }

    // ------------------------------------------------------------------ internal

    /// @param word The month's: one that has any was claimed before, and so is not too early.
    function _isClaimable(uint256 month, uint256 word) private view returns (bool) {
        uint256 current = block.timestamp / MONTH;
        return month < current && month + CLAIMABLE >= current && (word != 0 || month >= firstMonth);
    }

    function _earned(address owner, uint256 month, uint256 word) private view returns (uint256 work, uint256 base) {
        work = (market.feesOf(owner, month) * WORK_RATE) / MILLION;
        uint256 part = word >> (LOOKS * TOTAL_BITS);
        if (part == 0) return (work, 0);
        // Parts of the supply, in wei and in units.
        unchecked {
            for (uint256 look = 0; look < LOOKS; look++) {
                uint256 total = uint40(word >> (look * TOTAL_BITS)) * GRAIN;
                if (total != 0) base += (part * registry.stakeAt(owner, _timeOf(month, look))) / total;
            }
        }
    }

    function _wordOf(uint256 month) private view returns (uint256 word) {
        word = (arrivedIn(month) / BASE_PART / LOOKS) << (LOOKS * TOTAL_BITS);
        for (uint256 look = 0; look < LOOKS; look++) {
            word |= Math.ceilDiv(registry.totalStakeAt(_timeOf(month, look)), GRAIN) << (look * TOTAL_BITS);
        }
    }

    /// @dev The last second of each quarter of a month. Unbonding takes nearly as long as a quarter, so stake cannot
    /// count for many.
    function _timeOf(uint256 month, uint256 look) private pure returns (uint256) {
        // The month has begun.
        unchecked {
            return month * MONTH + ((look + 1) * MONTH) / LOOKS - 1;
        }
    }
}
