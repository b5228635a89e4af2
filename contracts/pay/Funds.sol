// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Permit.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @title Takes tokens of any kind in
library Funds {
    /// @notice An approval by signature (EIP-2612).
    struct Permit {
        uint256 value;
        uint256 deadline;
        uint8 v;
        bytes32 r;
        bytes32 s;
    }

    /// @notice The token delivered another amount than it was asked for.
    error TokenTakesFee(address token);

    /// @notice Somebody else may have brought the permit first: whether the approval is there, the transfer shows.
    function tryPermit(address token, address owner, address spender, Permit memory permit) internal {
        try
            IERC20Permit(token).permit(owner, spender, permit.value, permit.deadline, permit.v, permit.r, permit.s)
        {} catch {}
    }

    /// @param encoded A `Permit` for this contract, or nothing where there is an approval.
    function usePermit(address token, address owner, bytes calldata encoded) internal {
        if (encoded.length != 0) tryPermit(token, owner, address(this), abi.decode(encoded, (Permit)));
    }

    function take(address token, address from, uint256 amount) internal {
        uint256 expected = held(token) + amount;
        SafeERC20.safeTransferFrom(IERC20(token), from, address(this), amount);
        require(held(token) == expected, TokenTakesFee(token));
    }

    function give(address token, address to, uint256 amount) internal {
        if (amount != 0) SafeERC20.safeTransfer(IERC20(token), to, amount);
    }

    function held(address token) internal view returns (uint256) {
        return IERC20(token).balanceOf(address(this));
    }
}
