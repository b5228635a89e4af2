// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Prices that fall with a buyer's sum, like a tax
/// @notice Each part of the sum has the price of its bracket, so that a buyer gains nothing by buying in parts or in
/// one piece. Those who buy under one name get the prices of their sum. Dollars and CON have 18 decimals.
library Brackets {
    uint256 private constant ONE = 1e18;

    /// @param first Dollars for one CON at first.
    /// @param above Dollars from which the second price holds.
    /// @param second Dollars for one CON above it.
    /// @param farAbove Dollars from which the third price holds.
    /// @param third Dollars for one CON above that.
    struct Scale {
        uint64 first;
        uint96 above;
        uint64 second;
        uint96 farAbove;
        uint64 third;
    }

    /// @notice Whether prices and bounds are in order.
    function isValid(Scale memory self) internal pure returns (bool) {
        return self.third != 0 && self.third <= self.second && self.second <= self.first && self.above <= self.farAbove;
    }

    /// @notice CON for `usd` dollars of a buyer who has paid `before`, rounded down.
    function conFor(Scale memory self, uint256 before, uint256 usd) internal pure returns (uint256) {
        return _conOf(self, before + usd) - _conOf(self, before);
    }

    /// @notice The least dollars that buy `con` after `before` were paid.
    function usdFor(Scale memory self, uint256 before, uint256 con) internal pure returns (uint256) {
        uint256 whole = _conOf(self, before) + con;
        uint256 low = _conOf(self, self.above);
        uint256 high = _conOf(self, self.farAbove);
        uint256 sum;
        if (whole <= low) sum = _up(whole, self.first);
        else if (whole <= high) sum = self.above + _up(whole - low, self.second);
        else sum = self.farAbove + _up(whole - high, self.third);
        return sum > before ? sum - before : 0;
    }

    function _conOf(Scale memory self, uint256 usd) private pure returns (uint256) {
        uint256 low = Math.min(usd, self.above);
        uint256 middle = Math.min(usd, self.farAbove) - low;
        uint256 high = usd - low - middle;
        return (low * ONE) / self.first + (middle * ONE) / self.second + (high * ONE) / self.third;
    }

    function _up(uint256 con, uint256 price) private pure returns (uint256) {
        return Math.mulDiv(con, price, ONE, Math.Rounding.Ceil);
    }
}
