// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMembers} from "../interfaces/IMembers.sol";

/// @title What members may say of themselves
/// @notice Everybody reads all profiles at once: bytes that are no text would keep them from reading any, and names
/// that look alike would mislead votes.
library Profiles {
    uint256 private constant LONGEST_NAME = 32;
    /// @dev Of the three addresses together.
    uint256 private constant LONGEST_ADDRESSES = 1024;
    /// @dev Sets of characters, with a bit for each.
    uint256 private constant CAPITALS = (2 ** 26 - 1) << 0x41;
    uint256 private constant OF_NAMES = ((2 ** 26 - 1) << 0x61) | ((2 ** 10 - 1) << 0x30) | (1 << 0x2d);
    uint256 private constant VISIBLE = (2 ** 94 - 1) << 0x21;

    function isFit(IMembers.Profile memory profile) internal pure returns (bool) {
        bytes memory name = bytes(profile.name);
        bytes memory addresses = abi.encodePacked(profile.url, profile.consensusPeer, profile.executionPeer);
        if (name.length == 0 || name.length > LONGEST_NAME || addresses.length > LONGEST_ADDRESSES) return false;
        return _isOf(OF_NAMES, name) && _isOf(CAPITALS, abi.encodePacked(profile.country)) && _isOf(VISIBLE, addresses);
    }

    function _isOf(uint256 characters, bytes memory text) private pure returns (bool) {
        for (uint256 i = 0; i < text.length; i++) if ((characters >> uint8(text[i])) & 1 == 0) return false;
        return true;
    }
}
