// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

/// @title What moves cost on a resolver's chain, and how they are sent in fewer bytes
/// @notice Older resolvers have neither function.
interface IDisputeGas {
    /// @notice Gas by the rules of a chain, fixed for ever at deployment.
    /// @param defence All moves of a defender in the longest game; a challenger's bond is three times that.
    /// @param open An opening with its first midpoints: the most that is paid for one.
    /// @param divide The same of a division.
    /// @param answer An answer to a demand: a whole chunk of an output of 1 MiB, in a batch of 1,024 tasks.
    /// @param newWord A word of storage that was zero before.
    /// @param dataByte The least that a transaction pays for a byte of its data that is not zero.
    struct GasParameters {
        uint32 defence;
        uint32 open;
        uint32 divide;
        uint32 answer;
        uint32 newWord;
        uint32 dataByte;
    }

    /// @notice Carries out another call of this contract, from the same sender with the same coins, and ends as it
    /// ends. Behind this function's selector stand that call's, and then its words, in runs that begin with a byte `n`:
    ///
    /// | n | stands for |
    /// |---|---|
    /// | 0 to 32 | one word: zeros, and the `n` bytes that follow |
    /// | 33 to 127 | the word before, `n - 32` more times |
    /// | 128 to 255 | the `n - 127` words that follow |
    function packed() external payable;

    function gasParameters() external view returns (GasParameters memory);
}
