// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";

/// @title What x402 needs of Permit2: one transfer for one signature
/// @notice Standing allowances and transfers of several tokens at once are left out.
contract Permit2Transfers {
    struct TokenPermissions {
        address token;
        uint256 amount;
    }

    struct PermitTransferFrom {
        TokenPermissions permitted;
        uint256 nonce;
        uint256 deadline;
    }

    struct SignatureTransferDetails {
        address to;
        uint256 requestedAmount;
    }

    string private constant PERMISSIONS = "TokenPermissions(address token,uint256 amount)";
    string private constant FIELDS = "(TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline";

    /// @notice Nonces that are used up, 256 in a word.
    mapping(address owner => mapping(uint256 word => uint256 bits)) public nonceBitmap;

    event UnorderedNonceInvalidation(address indexed owner, uint256 word, uint256 mask);

    error SignatureExpired(uint256 signatureDeadline);
    error InvalidAmount(uint256 maxAmount);
    error InvalidNonce();
    error InvalidSigner();

    function permitTransferFrom(
        PermitTransferFrom calldata permit,
        SignatureTransferDetails calldata transferDetails,
        address owner,
        bytes calldata signature
    ) external {
        bytes32 kind = keccak256(abi.encodePacked("PermitTransferFrom", FIELDS, ")", PERMISSIONS));
        _transfer(permit, transferDetails, owner, keccak256(_fields(kind, permit)), signature);
    }

    /// @param witnessTypeString The rest of the signed type, from the witness's field on.
    function permitWitnessTransferFrom(
        PermitTransferFrom calldata permit,
        SignatureTransferDetails calldata transferDetails,
        address owner,
        bytes32 witness,
        string calldata witnessTypeString,
        bytes calldata signature
    ) external {
        bytes32 kind = keccak256(abi.encodePacked("PermitWitnessTransferFrom", FIELDS, ",", witnessTypeString));
        _transfer(permit, transferDetails, owner, keccak256(bytes.concat(_fields(kind, permit), witness)), signature);
    }

    function invalidateUnorderedNonces(uint256 word, uint256 mask) external {
        nonceBitmap[msg.sender][word] |= mask;
        emit UnorderedNonceInvalidation(msg.sender, word, mask);
    }

    // solhint-disable-next-line func-name-mixedcase
    function DOMAIN_SEPARATOR() public view returns (bytes32) {
        bytes32 kind = keccak256("EIP712Domain(string name,uint256 chainId,address verifyingContract)");
        return keccak256(abi.encode(kind, keccak256("Permit2"), block.chainid, address(this)));
    }

    function _transfer(
        PermitTransferFrom calldata permit,
        SignatureTransferDetails calldata details,
        address owner,
        bytes32 signed,
        bytes calldata signature
    ) private {
        require(block.timestamp <= permit.deadline, SignatureExpired(permit.deadline));
        require(details.requestedAmount <= permit.permitted.amount, InvalidAmount(permit.permitted.amount));
        (uint256 word, uint256 bit) = (permit.nonce / 256, 1 << (permit.nonce % 256));
        require(nonceBitmap[owner][word] & bit == 0, InvalidNonce());
        nonceBitmap[owner][word] |= bit;
        bytes32 digest = MessageHashUtils.toTypedDataHash(DOMAIN_SEPARATOR(), signed);
        require(SignatureChecker.isValidSignatureNow(owner, digest, signature), InvalidSigner());
        SafeERC20.safeTransferFrom(IERC20(permit.permitted.token), owner, details.to, details.requestedAmount);
    }

    /// @dev Only the spender that was signed for can use a signature.
    function _fields(bytes32 kind, PermitTransferFrom calldata permit) private view returns (bytes memory) {
        bytes32 permitted = keccak256(abi.encode(keccak256(bytes(PERMISSIONS)), permit.permitted));
        return abi.encode(kind, permitted, msg.sender, permit.nonce, permit.deadline);
    }
}
