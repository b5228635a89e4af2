// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Hashes of past blocks, as far as the chain tells them
/// @notice For 8,191 blocks where it keeps them in its history contract (EIP-2935), and for 256 elsewhere.
library BlockHashes {
    /// @dev Where all chains that have the history contract keep it.
    address private constant HISTORY = 0x0000F90827F1C53a10cb7A02335B175320002935;

    /// @notice The hash of a block; zero if it is not made yet, or too old.
    function read(uint256 number) internal view returns (bytes32 value) {
        // The opcode gives zero for all but the last 256 blocks.
        value = blockhash(number);
        if (value != 0) return value;
        (bool known, bytes memory kept) = HISTORY.staticcall(abi.encode(number));
        if (known && kept.length == 32) value = bytes32(kept);
    }
}
