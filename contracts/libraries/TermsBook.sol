// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {MONTH} from "../types/Types.sol";

/// @title All terms that ever held, by number; the current ones in one word with the guardian's stop and the fees that
/// were collected: every settlement reads them anyway
library TermsBook {
    uint256 private constant MAX_FEE = 50_000; // 5 %
    uint256 private constant MAX_EXPIRY_FLOOR = 1_000_000_000; // 1,000 CON
    uint256 private constant MAX_EXPIRY_RATE = 1_000_000; // all of a reserved budget, each day
    uint256 private constant MAX_LONELY_SHARE = 1_000_000;

    /// @dev Bits of a word: what the bounds above need of each number, rounded up.
    uint256 private constant PROVIDER_FEE = 16;
    uint256 private constant EXPIRY_FLOOR = 32;
    uint256 private constant EXPIRY_RATE = 64;
    uint256 private constant LONELY_SHARE = 84;
    uint256 private constant NUMBER = 104;
    uint256 private constant PAID_IN = 117;
    uint256 private constant STOP = 128;
    uint256 private constant VOID = 160;
    uint256 private constant FEES = 161;

    uint256 private constant LAST_NUMBER = 0x1fff;
    uint256 private constant LAST_MONTH = 0x7ff;

    /// @param current Low to high: terms 104 bits, their number 13 (one for each decision of governance), the month in
    /// which fees were last paid 11, end of the guardian's stop 32, whether a resolver was ever closed 1, fees in wei
    /// that were not taken out 95.
    /// @param months Wei of fees that were paid in each. For the month in `current` the fees that stand there are still
    /// to be added, modulo 2^256: so a payment writes nothing here but in a new month.
    struct State {
        uint256 current;
        mapping(uint256 number => uint256) past;
        mapping(uint256 month => uint256) months;
    }

    /// @notice Makes terms the current ones, with the next number.
    function set(State storage self, IMarketTypes.Terms memory values) internal returns (uint256 number) {
        _check(values);
        uint256 word = self.current;
        number = numberOf(word);
        self.past[number] = word & ((1 << NUMBER) - 1);
        if (number == LAST_NUMBER) revert IMarketTypes.TermsOutOfBounds("number");
        // The first fees cost no more gas than later ones.
        if (number == 0) word |= (block.timestamp / MONTH) << PAID_IN;
        number++;
        self.current =
            ((word >> PAID_IN) << PAID_IN) |
            (number << NUMBER) |
            uint256(values.requesterFee) |
            (uint256(values.providerFee) << PROVIDER_FEE) |
            (uint256(values.expiryFloor) << EXPIRY_FLOOR) |
            (uint256(values.expiryRate) << EXPIRY_RATE) |
            (uint256(values.lonelyShare) << LONELY_SHARE);
    }

    /// @notice Writes when the guardian's stop ends; it was not written before.
    function stopUntil(State storage self, uint256 time) internal {
        self.current |= time << STOP;
    }

    /// @notice Writes that a resolver was closed: only from then on anybody has to ask which ones were.
    function setDisabled(State storage self) internal {
        self.current |= 1 << VOID;
    }

    /// @notice Adds to the fees. They are part of the supply of CON, which is below 2^93.
    function addFees(State storage self, uint256 amount) internal {
        uint256 word = self.current;
        uint256 last = _monthOf(word);
        unchecked {
            uint256 month = block.timestamp / MONTH;
            if (month != last) {
                uint256 fees = feesOf(word);
                self.months[last] += fees;
                self.months[month] = 0 - fees;
                word += (month - last) << PAID_IN;
            }
            self.current = word + (amount << FEES);
        }
    }

    /// @notice Takes all fees out.
    function takeFees(State storage self) internal returns (uint256 amount) {
        uint256 word = self.current;
        amount = feesOf(word);
        self.current = word & ((1 << FEES) - 1);
        unchecked {
            self.months[_monthOf(word)] += amount;
        }
    }

    /// @notice Wei of fees that were paid in a month, taken out or not.
    function feesIn(State storage self, uint256 month) internal view returns (uint256) {
        uint256 word = self.current;
        unchecked {
            return self.months[month] + (month == _monthOf(word) ? feesOf(word) : 0);
        }
    }

    /// @notice The terms with a number, all zero if there are none, in a word with all else that holds now.
    function wordOf(State storage self, uint256 number) internal view returns (uint256 word) {
        word = self.current;
        if (numberOf(word) != number) word = ((word >> STOP) << STOP) | self.past[number];
    }

    /// @notice The same terms with both fees at zero.
    function withoutFees(uint256 word) internal pure returns (uint256) {
        return (word >> EXPIRY_FLOOR) << EXPIRY_FLOOR;
    }

    function requesterFeeOf(uint256 word) internal pure returns (uint256) {
        return uint16(word);
    }

    function providerFeeOf(uint256 word) internal pure returns (uint256) {
        return uint16(word >> PROVIDER_FEE);
    }

    function expiryFloorOf(uint256 word) internal pure returns (uint256) {
        return uint32(word >> EXPIRY_FLOOR);
    }

    function expiryRateOf(uint256 word) internal pure returns (uint256) {
        return (word >> EXPIRY_RATE) & 0xfffff;
    }

    function lonelyShareOf(uint256 word) internal pure returns (uint256) {
        return (word >> LONELY_SHARE) & 0xfffff;
    }

    function numberOf(uint256 word) internal pure returns (uint256) {
        return (word >> NUMBER) & LAST_NUMBER;
    }

    function stopOf(uint256 word) internal pure returns (uint256) {
        return uint32(word >> STOP);
    }

    /// @notice Whether a resolver was ever closed, as each is before it is disabled.
    function hasDisabled(uint256 word) internal pure returns (bool) {
        return (word >> VOID) & 1 == 1;
    }

    function feesOf(uint256 word) internal pure returns (uint256) {
        return word >> FEES;
    }

    /// @notice Terms as the interface shows them.
    function toTerms(uint256 word) internal pure returns (IMarketTypes.Terms memory) {
        return
            IMarketTypes.Terms({
                requesterFee: uint32(requesterFeeOf(word)),
                providerFee: uint32(providerFeeOf(word)),
                expiryFloor: uint56(expiryFloorOf(word)),
                expiryRate: uint32(expiryRateOf(word)),
                lonelyShare: uint32(lonelyShareOf(word))
            });
    }

    function _monthOf(uint256 word) private pure returns (uint256) {
        return (word >> PAID_IN) & LAST_MONTH;
    }

    function _check(IMarketTypes.Terms memory values) private pure {
        if (values.requesterFee > MAX_FEE) revert IMarketTypes.TermsOutOfBounds("requesterFee");
        // Rewards give back a part of the provider's fee. Were it much higher than the requester's, whoever is both
        // could buy a record, which lowers audits, for next to nothing.
        if (values.providerFee > MAX_FEE || values.providerFee > 2 * values.requesterFee) {
            revert IMarketTypes.TermsOutOfBounds("providerFee");
        }
        if (values.expiryFloor > MAX_EXPIRY_FLOOR) revert IMarketTypes.TermsOutOfBounds("expiryFloor");
        if (values.expiryRate > MAX_EXPIRY_RATE) revert IMarketTypes.TermsOutOfBounds("expiryRate");
        if (values.lonelyShare > MAX_LONELY_SHARE) revert IMarketTypes.TermsOutOfBounds("lonelyShare");
    }
}
