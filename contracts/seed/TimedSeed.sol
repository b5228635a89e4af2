// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ISeed} from "../interfaces/ISeed.sol";
import {BlockHashes} from "../libraries/BlockHashes.sol";

/// @title Seeds from block hashes that age by the clock, for chains whose blocks come fast
/// @notice A seed is the hash of the block in which its number was given, as in `BlockHashSeed`. Its age counts ticks
/// of some seconds, however many blocks are made. Anybody can have a hash kept before the chain forgets it; then it is
/// never gone. Keeping changes no seed, and no other value ever stands in for one that is gone: that would be a second
/// draw for whoever waits.
/// @dev A number has 32 bits for a block and its time, so both come round. Its age is right for 4,000 seconds, which
/// is longer than any lottery; its value for a million blocks, which has to be longer than the market's `fillTimeout`.
contract TimedSeed is ISeed {
    uint256 private constant BLOCKS = 1_000_000;
    uint256 private constant SECONDS = 4_000;

    /// @notice Seconds in which a seed grows older by one.
    uint256 public immutable TICK;

    /// @notice The hashes that were kept; zero for other blocks.
    mapping(uint256 blockNumber => bytes32 value) public kept;

    error TickZero();
    /// @notice The block is not made yet, or the chain has forgotten its hash.
    error HashUnknown(uint256 blockNumber);

    constructor(uint32 tick) {
        if (tick == 0) revert TickZero();
        TICK = tick;
    }

    /// @notice Keeps the hash of a block for good, and with it the seed whose number was given there.
    function keep(uint256 blockNumber) external {
        bytes32 value = _hashOf(blockNumber);
        if (value == 0) revert HashUnknown(blockNumber);
        kept[blockNumber] = value;
    }

    /// @inheritdoc ISeed
    function next() external view returns (uint32 number) {
        return uint32(_place() * SECONDS + (block.timestamp % SECONDS));
    }

    /// @inheritdoc ISeed
    /// @dev The age is one from the next block on, and one more after each tick.
    function draw(uint32 number) external view returns (bytes32 value, uint256 age) {
        // Twice round: a number that was never given may name a place beyond the last.
        uint256 blocksAgo = (_place() + 2 * BLOCKS - number / SECONDS) % BLOCKS;
        if (blocksAgo == 0 || blocksAgo > block.number) return (0, 0);
        uint256 secondsAgo = (block.timestamp + SECONDS - (number % SECONDS)) % SECONDS;
        return (_hashOf(block.number - blocksAgo), 1 + secondsAgo / TICK);
    }

    /// @dev Of the block that is made among the million; from one on, so that no number is zero.
    function _place() private view returns (uint256) {
        return 1 + (block.number % BLOCKS);
    }

    function _hashOf(uint256 blockNumber) private view returns (bytes32 value) {
        value = BlockHashes.read(blockNumber);
        if (value == 0) value = kept[blockNumber];
    }
}
