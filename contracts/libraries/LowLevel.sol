// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Attempt} from "./Attempts.sol";
import {Batches} from "./Batches.sol";
import {Deals} from "./Deals.sol";
import {Ids} from "./Ids.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {GameId, JobId} from "../types/Types.sol";

/// @title What Solidity cannot say: all assembly of the core is here
library LowLevel {
    /// @notice Keccak of a specification of `size` bytes, just as it was sent.
    function hashSpec(IMarketTypes.JobSpec calldata spec, uint256 size) internal pure returns (bytes32 digest) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            calldatacopy(free, spec, size)
            digest := keccak256(free, size)
        }
    }

    /// @notice Keccak of a tag and what follows it, as `keccak256(abi.encode(...))` without memory of its own.
    function hash(bytes32 tag, uint256 a, uint256 b, uint256 c) internal pure returns (bytes32 digest) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            mstore(free, tag)
            mstore(add(free, 0x20), a)
            mstore(add(free, 0x40), b)
            mstore(add(free, 0x60), c)
            digest := keccak256(free, 0x80)
        }
    }

    /// @notice The same of more.
    function hash(bytes32 tag, uint256 a, uint256 b, uint256 c, uint256 d) internal pure returns (bytes32 digest) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            mstore(free, tag)
            mstore(add(free, 0x20), a)
            mstore(add(free, 0x40), b)
            mstore(add(free, 0x60), c)
            mstore(add(free, 0x80), d)
            digest := keccak256(free, 0xa0)
        }
    }

    /// @notice The same of more.
    function hash(
        bytes32 tag,
        uint256 a,
        uint256 b,
        uint256 c,
        uint256 d,
        uint256 e,
        uint256 f
    ) internal pure returns (bytes32 digest) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            mstore(free, tag)
            mstore(add(free, 0x20), a)
            mstore(add(free, 0x40), b)
            mstore(add(free, 0x60), c)
            mstore(add(free, 0x80), d)
            mstore(add(free, 0xa0), e)
            mstore(add(free, 0xc0), f)
            digest := keccak256(free, 0xe0)
        }
    }

    /// @notice Keccak of a tag, chain, this contract and the fields of a game just as they were sent: six words.
    /// @dev Where a field has bits beyond its type, this is the hash of no game that was ever begun.
    function hashGame(bytes32 tag, IDisputeGame.Game calldata game) internal view returns (bytes32 digest) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            mstore(free, tag)
            mstore(add(free, 0x20), chainid())
            mstore(add(free, 0x40), address())
            calldatacopy(add(free, 0x60), game, 0xc0)
            digest := keccak256(free, 0x120)
        }
    }

    /// @notice Keccak of a segment's five words just as they were sent, but for its midpoints; see `hashGame`.
    function hashSegment(
        IDisputeGame.Segment calldata segment,
        bytes32 midpoints
    ) internal pure returns (bytes32 digest) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            calldatacopy(free, segment, 0xa0)
            mstore(add(free, 0x40), midpoints)
            digest := keccak256(free, 0xa0)
        }
    }

    /// @notice The same specification, each field as the full word that was sent.
    function words(IMarketTypes.JobSpec calldata spec) internal pure returns (Deals.Words calldata same) {
        assembly ("memory-safe") {
            same := spec
        }
    }

    /// @notice Emits `JobPosted` for the sender, whose specification `SpecRules` has checked: it is copied as it was
    /// sent.
    function logPosted(JobId id, IMarketTypes.JobSpec calldata spec, string calldata hint) internal {
        bytes32 topic = IMarketTypes.JobPosted.selector;
        bytes32 programId = spec.programId;
        uint256 size = Ids.SPEC_BYTES;
        assembly ("memory-safe") {
            let free := mload(0x40)
            calldatacopy(free, spec, size)
            let tail := add(free, size)
            mstore(tail, add(size, 0x20))
            mstore(add(tail, 0x20), hint.length)
            calldatacopy(add(tail, 0x40), hint.offset, hint.length)
            // Behind the hint there are zeros up to a whole word.
            let end := add(add(tail, 0x40), hint.length)
            mstore(end, 0)
            log4(free, and(add(sub(end, free), 0x1f), not(0x1f)), topic, id, caller(), programId)
        }
    }

    /// @notice The word at a place behind the start of a batch in storage; the place is below `Batches.WORDS`.
    function read(Batches.State storage state, uint256 place) internal view returns (uint256 word) {
        assembly ("memory-safe") {
            word := sload(add(state.slot, place))
        }
    }

    /// @notice Writes the word at a place behind the start of a batch in storage; the place is below `Batches.WORDS`.
    function write(Batches.State storage state, uint256 place, uint256 word) internal {
        assembly ("memory-safe") {
            sstore(add(state.slot, place), word)
        }
    }

    /// @notice An array of attempts, all of which the caller sets: nothing is cleared.
    function attemptsOf(uint256 length) internal pure returns (Attempt[] memory attempts) {
        assembly ("memory-safe") {
            attempts := mload(0x40)
            mstore(attempts, length)
            mstore(0x40, add(attempts, shl(5, add(length, 1))))
        }
    }

    /// @notice An attempt at a place that the array has.
    function get(Attempt[] memory attempts, uint256 place) internal pure returns (Attempt attempt) {
        assembly ("memory-safe") {
            attempt := mload(add(attempts, shl(5, add(place, 1))))
        }
    }

    /// @notice Sets an attempt at a place that the array has.
    function put(Attempt[] memory attempts, uint256 place, Attempt attempt) internal pure {
        assembly ("memory-safe") {
            mstore(add(attempts, shl(5, add(place, 1))), attempt)
        }
    }

    /// @notice Calls `target` with exactly `gasLimit` and copies nothing of what it returns.
    function callIgnoringReturn(address target, uint256 gasLimit, bytes memory data) internal returns (bool success) {
        assembly ("memory-safe") {
            success := call(gasLimit, target, 0, add(data, 0x20), mload(data), 0, 0)
        }
    }

    /// @notice Calls a function that takes a specification, handed on as it was sent, and then what `rest` encodes.
    /// Copies nothing of what it returns.
    function callWithSpec(
        address target,
        bytes4 selector,
        IMarketTypes.JobSpec calldata spec,
        bytes memory rest
    ) internal returns (bool success) {
        uint256 size = Ids.SPEC_BYTES;
        assembly ("memory-safe") {
            let free := mload(0x40)
            let length := mload(rest)
            mstore(free, selector)
            calldatacopy(add(free, 0x04), spec, size)
            mcopy(add(add(free, 0x04), size), add(rest, 0x20), length)
            success := call(gas(), target, 0, free, add(add(size, 0x04), length), 0, 0)
        }
    }

    /// @notice Runs another contract's function on the storage of this one, and reverts as it does. The function takes
    /// a specification, handed on as it was sent, an index and a flag.
    function delegateWithSpec(
        address code,
        bytes4 selector,
        IMarketTypes.JobSpec calldata spec,
        uint256 index,
        bool flag
    ) internal {
        uint256 size = Ids.SPEC_BYTES;
        bool success;
        assembly ("memory-safe") {
            let free := mload(0x40)
            mstore(free, selector)
            calldatacopy(add(free, 0x04), spec, size)
            mstore(add(add(free, 0x04), size), index)
            mstore(add(add(free, 0x24), size), flag)
            success := delegatecall(gas(), code, free, add(size, 0x44), 0, 0)
        }
        if (!success) revertAsCalled();
    }

    /// @notice Reverts as the last call did.
    function revertAsCalled() internal pure {
        assembly ("memory-safe") {
            let free := mload(0x40)
            returndatacopy(free, 0, returndatasize())
            revert(free, returndatasize())
        }
    }

    /// @notice Carries out the call that came in with another contract's code, on the storage of this one, and ends as
    /// that code ends.
    function forward(address code) internal {
        assembly ("memory-safe") {
            let free := mload(0x40)
            calldatacopy(free, 0, calldatasize())
            let success := delegatecall(gas(), code, free, calldatasize(), 0, 0)
            returndatacopy(free, 0, returndatasize())
            if iszero(success) {
                revert(free, returndatasize())
            }
            return(free, returndatasize())
        }
    }

    /// @notice Asks another contract the call that came in, with two words behind it; reverts as that one does.
    function ask(address target, bytes32 first, uint256 second) internal view {
        bool success;
        assembly ("memory-safe") {
            let free := mload(0x40)
            let end := add(free, calldatasize())
            calldatacopy(free, 0, calldatasize())
            mstore(end, first)
            mstore(add(end, 0x20), second)
            success := staticcall(gas(), target, free, add(calldatasize(), 0x40), 0, 0)
        }
        if (!success) revertAsCalled();
    }

    /// @notice The two words behind a call that came from `ask`.
    function lastWords() internal pure returns (bytes32 first, uint256 second) {
        assembly ("memory-safe") {
            first := calldataload(sub(calldatasize(), 0x40))
            second := calldataload(sub(calldatasize(), 0x20))
        }
    }

    /// @notice Emits `SegmentDivided`, and gives the root of the binary tree of keccak(left, right) over the midpoints
    /// and `end`, a power of two in all: both are made of one copy.
    function logDivided(
        GameId id,
        uint256 round,
        bytes32[] calldata midpoints,
        bytes32 end
    ) internal returns (bytes32 root) {
        bytes32 topic = IDisputeGame.SegmentDivided.selector;
        uint256 leaves;
        uint256 size;
        assembly ("memory-safe") {
            let free := mload(0x40)
            leaves := add(free, 0x60)
            size := shl(5, midpoints.length)
            mstore(free, round)
            mstore(add(free, 0x20), 0x40)
            mstore(add(free, 0x40), midpoints.length)
            calldatacopy(leaves, midpoints.offset, size)
            log2(free, add(size, 0x60), topic, id)
            mstore(add(leaves, size), end)
            size := add(size, 0x20)
        }
        return _treeRoot(leaves, size);
    }

    /// @notice The same root over bytes as leaves of 32, with zeros up to `size`, a power of two and at least as many.
    function treeRoot(bytes calldata data, uint256 size) internal pure returns (bytes32 root) {
        uint256 leaves;
        assembly ("memory-safe") {
            leaves := mload(0x40)
            calldatacopy(leaves, data.offset, data.length)
            // Beyond the call's data there are zeros.
            calldatacopy(add(leaves, data.length), calldatasize(), sub(size, data.length))
        }
        return _treeRoot(leaves, size);
    }

    /// @dev The root over the `size` bytes at `from`, which is in free memory. Each parent is written behind all that
    /// was there before, eight at a time; those behind the root mean nothing.
    function _treeRoot(uint256 from, uint256 size) private pure returns (bytes32 root) {
        assembly ("memory-safe") {
            let to := add(from, size)
            let top := add(from, sub(shl(1, size), 0x40))
            for {} iszero(gt(to, top)) {
                to := add(to, 0x100)
            } {
                mstore(to, keccak256(from, 0x40))
                mstore(add(to, 0x20), keccak256(add(from, 0x40), 0x40))
                mstore(add(to, 0x40), keccak256(add(from, 0x80), 0x40))
                mstore(add(to, 0x60), keccak256(add(from, 0xc0), 0x40))
                mstore(add(to, 0x80), keccak256(add(from, 0x100), 0x40))
                mstore(add(to, 0xa0), keccak256(add(from, 0x140), 0x40))
                mstore(add(to, 0xc0), keccak256(add(from, 0x180), 0x40))
                mstore(add(to, 0xe0), keccak256(add(from, 0x1c0), 0x40))
                from := add(from, 0x200)
            }
            root := mload(top)
        }
    }
}
