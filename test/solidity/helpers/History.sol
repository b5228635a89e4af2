// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// EIP-2935: its address, its code, and how many hashes it keeps, each at its number's remainder.
address constant HISTORY = 0x0000F90827F1C53a10cb7A02335B175320002935;
bytes constant HISTORY_CODE =
    hex"3373fffffffffffffffffffffffffffffffffffffffe14604657602036036042575f35600143038111604257611fff81430311"
    hex"604257611fff9006545f5260205ff35b5f5ffd5b5f35611fff60014303065500";
uint256 constant KEPT = 8_191;
