// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "../Funds.sol";
import {Permit2Transfers} from "./Permit2Transfers.sol";
import {PERMIT2 as PLACE} from "./Places.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

/// @title x402's scheme `exact` for tokens without EIP-3009, such as CON
/// @notice The payer's signature names the receiver, so whoever brings it cannot send the money elsewhere.
contract ExactPermit2Proxy is ReentrancyGuardTransient {
    struct Witness {
        address to;
        uint256 validAfter;
    }

    struct EIP2612Permit {
        uint256 value;
        uint256 deadline;
        bytes32 r;
        bytes32 s;
        uint8 v;
    }

    /// @notice Facilitators ask for it to learn whether this contract is there.
    address public constant PERMIT2 = PLACE;
    bytes32 public constant WITNESS_TYPEHASH = keccak256("Witness(address to,uint256 validAfter)");
    string public constant WITNESS_TYPE_STRING =
        "Witness witness)TokenPermissions(address token,uint256 amount)Witness(address to,uint256 validAfter)";

    event Settled();
    event SettledWithPermit();

    error InvalidAmount();
    error InvalidDestination();
    error InvalidOwner();
    /// @notice Never raised: the canonical contract has it for its constructor.
    error InvalidPermit2Address();
    error PaymentTooEarly();
    error Permit2612AmountMismatch();

    function settle(
        Permit2Transfers.PermitTransferFrom calldata permit,
        address owner,
        Witness calldata witness,
        bytes calldata signature
    ) external nonReentrant {
        _transfer(permit, owner, witness, signature);
        emit Settled();
    }

    /// @notice For a payer who has not approved Permit2, and has no coins to do so.
    function settleWithPermit(
        EIP2612Permit calldata approval,
        Permit2Transfers.PermitTransferFrom calldata permit,
        address owner,
        Witness calldata witness,
        bytes calldata signature
    ) external nonReentrant {
        require(approval.value == permit.permitted.amount, Permit2612AmountMismatch());
        Funds.Permit memory given = Funds.Permit(approval.value, approval.deadline, approval.v, approval.r, approval.s);
        Funds.tryPermit(permit.permitted.token, owner, PERMIT2, given);
        _transfer(permit, owner, witness, signature);
        emit SettledWithPermit();
    }

    function _transfer(
        Permit2Transfers.PermitTransferFrom calldata permit,
        address owner,
        Witness calldata witness,
        bytes calldata signature
    ) private {
        require(permit.permitted.amount != 0, InvalidAmount());
        require(owner != address(0), InvalidOwner());
        require(witness.to != address(0), InvalidDestination());
        require(block.timestamp >= witness.validAfter, PaymentTooEarly());
        Permit2Transfers(PERMIT2).permitWitnessTransferFrom(
            permit,
            Permit2Transfers.SignatureTransferDetails(witness.to, permit.permitted.amount),
            owner,
            keccak256(abi.encode(WITNESS_TYPEHASH, witness)),
            WITNESS_TYPE_STRING,
            signature
        );
    }
}
