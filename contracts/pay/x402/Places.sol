// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

// Where x402's clients look for these contracts on every chain. They cannot be told of other addresses.
address constant PERMIT2 = 0x000000000022D473030F116dDEE9F6B43aC78BA3;
address constant BATCH_SETTLEMENT = 0x4020074e9dF2ce1deE5A9C1b5c3f541D02a10003;
address constant AUTH_CAPTURE_ESCROW = 0xf96815976523E00e65Be8f34cA5e64b4f41EB19c;
