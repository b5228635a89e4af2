// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {JobId, ResultRoot} from "../types/Types.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";

/// @title What a keeper of outputs signs, for the market that asks
/// @dev OpenZeppelin's `EIP712` has storage of its own, which code that works on the market's cannot have.
library Receipts {
    bytes32 private constant DOMAIN_TYPEHASH = keccak256(
        "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"
    );
    bytes32 private constant RECEIPT_TYPEHASH = keccak256("Receipt(bytes32 jobId,uint64 batch,bytes32 resultRoot)");

    function isSigned(
        address keeper,
        JobId jobId,
        uint64 batch,
        ResultRoot root,
        bytes calldata signature
    ) internal view returns (bool) {
        bytes32 domain = keccak256(
            abi.encode(DOMAIN_TYPEHASH, keccak256("CONUN deliveries"), keccak256("1"), block.chainid, address(this))
        );
        bytes32 receipt = keccak256(abi.encode(RECEIPT_TYPEHASH, jobId, batch, root));
        bytes32 digest = MessageHashUtils.toTypedDataHash(domain, receipt);
        // The key first: a keeper that gives its address code later (EIP-7702) cannot take a receipt back.
        (address signer, , ) = ECDSA.tryRecoverCalldata(digest, signature);
        return signer == keeper || SignatureChecker.isValidERC1271SignatureNow(keeper, digest, signature);
    }
}
