// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {GameId} from "../types/Types.sol";

/// @dev `IDisputeGame.Clock` as it is stored. Bits, low to high: state 8, round 8, movedAt 32, defenderLeft 32,
/// challengerLeft 32, challengerBond 72. A defender has no bond. Above them the gas of the divisions that are paid
/// together 40, and whether the segment stands in the word that games share 1.
type ClockWord is uint256;

using Clocks for ClockWord global;

/// @title A game's chess clock
/// @notice The clock of the side that has to move runs from the last move on. A move after its end is none.
library Clocks {
    uint256 internal constant NONE = uint256(IDisputeGame.GameState.None);
    uint256 internal constant CHALLENGED = uint256(IDisputeGame.GameState.Challenged);
    uint256 internal constant DIVIDING = uint256(IDisputeGame.GameState.Dividing);
    uint256 internal constant PICKING = uint256(IDisputeGame.GameState.Picking);
    uint256 internal constant PROVING = uint256(IDisputeGame.GameState.Proving);
    uint256 internal constant OVER = uint256(IDisputeGame.GameState.Over);

    uint256 private constant STATE_MASK = type(uint8).max;
    uint256 private constant ROUND = 8;
    uint256 private constant MOVED_AT = 16;
    uint256 private constant DEFENDER_LEFT = 48;
    uint256 private constant CHALLENGER_LEFT = 80;
    uint256 private constant SECONDS_MASK = type(uint32).max;
    uint256 private constant BOND = 112;
    uint256 private constant DIVISIONS_GAS = 184;
    uint256 private constant SHARES = 1 << 224;

    /// @notice The clock of a position that was challenged just now.
    function challenged(uint32 left, uint72 bond_) internal view returns (ClockWord) {
        uint256 word = CHALLENGED | (uint256(uint32(block.timestamp)) << MOVED_AT);
        return ClockWord.wrap(word | (uint256(left) << DEFENDER_LEFT) | (uint256(bond_) << BOND));
    }

    /// @notice Whoever had to move has moved: what it took is gone.
    function moved(ClockWord self, GameId id, uint256 next) internal view returns (ClockWord) {
        uint256 end = self.endsAt();
        if (block.timestamp > end) revert IDisputeGame.ClockRanOut(id, end);
        uint256 clock = _running(self);
        uint256 rest = ClockWord.unwrap(self) & ~(STATE_MASK | (SECONDS_MASK << MOVED_AT) | (SECONDS_MASK << clock));
        unchecked {
            uint256 times = (uint256(uint32(block.timestamp)) << MOVED_AT) | ((end - block.timestamp) << clock);
            return ClockWord.wrap(rest | times | next);
        }
    }

    /// @notice The clock one round later; there are few.
    function inNextRound(ClockWord self) internal pure returns (ClockWord) {
        return ClockWord.wrap(ClockWord.unwrap(self) + (1 << ROUND));
    }

    /// @notice Gives both sides the same time.
    function withTime(ClockWord self, uint32 left) internal pure returns (ClockWord) {
        uint256 rest = ClockWord.unwrap(self) & ~((SECONDS_MASK << DEFENDER_LEFT) | (SECONDS_MASK << CHALLENGER_LEFT));
        return ClockWord.wrap(rest | (uint256(left) << DEFENDER_LEFT) | (uint256(left) << CHALLENGER_LEFT));
    }

    /// @notice Takes a part of the bond: more than there is reverts.
    function less(ClockWord self, uint256 cost) internal pure returns (ClockWord) {
        uint256 rest = ClockWord.unwrap(self) & ~(uint256(type(uint72).max) << BOND);
        return ClockWord.wrap(rest | ((self.bond() - cost) << BOND));
    }

    /// @notice Notes the gas of one more division; there are few, each below 2^32.
    function withDivision(ClockWord self, uint256 gas) internal pure returns (ClockWord) {
        unchecked {
            return ClockWord.wrap(ClockWord.unwrap(self) + (gas << DIVISIONS_GAS));
        }
    }

    /// @notice Notes that the game's segment stands in the word that games share.
    function sharing(ClockWord self) internal pure returns (ClockWord) {
        return ClockWord.wrap(ClockWord.unwrap(self) | SHARES);
    }

    /// @notice The clock of a game that is over; all else stays to be read.
    function stopped(ClockWord self) internal pure returns (ClockWord) {
        return ClockWord.wrap((ClockWord.unwrap(self) & ~STATE_MASK) | OVER);
    }

    // ------------------------------------------------------------------ reading

    /// @notice One of the numbers above.
    function state(ClockWord self) internal pure returns (uint256) {
        return ClockWord.unwrap(self) & STATE_MASK;
    }

    function round(ClockWord self) internal pure returns (uint8) {
        return uint8(ClockWord.unwrap(self) >> ROUND);
    }

    function defenderLeft(ClockWord self) internal pure returns (uint32) {
        return _seconds(self, DEFENDER_LEFT);
    }

    function bond(ClockWord self) internal pure returns (uint72) {
        return uint72(ClockWord.unwrap(self) >> BOND);
    }

    function divisionsGas(ClockWord self) internal pure returns (uint40) {
        return uint40(ClockWord.unwrap(self) >> DIVISIONS_GAS);
    }

    function shares(ClockWord self) internal pure returns (bool) {
        return ClockWord.unwrap(self) & SHARES != 0;
    }

    /// @notice Whether the game was begun and is not over.
    function runs(ClockWord self) internal pure returns (bool) {
        return self.state() != NONE && self.state() != OVER;
    }

    /// @notice When the clock of whoever has to move ends.
    function endsAt(ClockWord self) internal pure returns (uint256) {
        unchecked {
            return uint256(_seconds(self, MOVED_AT)) + _seconds(self, _running(self));
        }
    }

    /// @notice Whether it is the challenger who has to move, and who loses if nothing happens.
    function isChallengersTurn(ClockWord self) internal pure returns (bool) {
        return self.state() == PICKING;
    }

    function toClock(ClockWord self) internal pure returns (IDisputeGame.Clock memory) {
        return
            IDisputeGame.Clock({
                state: IDisputeGame.GameState(self.state()),
                round: self.round(),
                movedAt: _seconds(self, MOVED_AT),
                defenderLeft: self.defenderLeft(),
                challengerLeft: _seconds(self, CHALLENGER_LEFT),
                challengerBond: self.bond(),
                defenderBond: 0
            });
    }

    /// @dev Where the clock stands that runs.
    function _running(ClockWord self) private pure returns (uint256) {
        return self.isChallengersTurn() ? CHALLENGER_LEFT : DEFENDER_LEFT;
    }

    function _seconds(ClockWord self, uint256 place) private pure returns (uint32) {
        return uint32(ClockWord.unwrap(self) >> place);
    }
}
