// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IConunToken} from "../interfaces/IConunToken.sol";

/// @title The CON of a network that took over another chain's token
/// @notice All CON is minted to it. It gives that out by a list which is fixed when it is made, and keeps what is
/// locked until its dates. Nobody has power over it.
contract Takeover {
    /// @notice CON that comes by a calendar, as that of a `VestingVault` does. Amounts are wei, times seconds.
    /// @param total All that the calendar gives.
    /// @param released What of it was had already, on the old chain too.
    /// @param duration Zero: all comes at the start.
    /// @param steps Equal parts that come at the end of equal times; zero: it flows evenly.
    struct Lock {
        uint96 total;
        uint96 released;
        uint64 start;
        uint64 duration;
        uint64 steps;
    }

    struct HeldLock {
        address holder;
        Lock lock;
    }

    /// @notice Hash of the old chain's block whose balances these are.
    bytes32 public immutable ORIGIN;
    uint256 private immutable _SUPPLY;
    address private immutable _FOUNDER;

    IConunToken public token;
    /// @notice Hash of the arguments that `give` takes next; zero: the whole list is given.
    bytes32 public next;
    mapping(address holder => Lock[]) private _locks;

    event Locked(address indexed holder, Lock lock);
    event Released(address indexed holder, uint256 amount);

    error CannotBegin();
    error NotNextOnList();

    /// @param supply Wei that the old token had.
    /// @param first Hash of the arguments of the first `give`.
    constructor(bytes32 origin, uint256 supply, bytes32 first) {
        (ORIGIN, _SUPPLY, _FOUNDER) = (origin, supply, msg.sender);
        next = first;
    }

    /// @notice Names the token, which is made after this contract, and burns what the old one did not have; only who
    /// made it, once.
    function begin(IConunToken con) external {
        if (msg.sender != _FOUNDER || address(token) != address(0)) revert CannotBegin();
        token = con;
        con.burn(con.totalSupply() - _SUPPLY);
    }

    /// @notice Gives out the next part of the list; anybody may bring it.
    /// @param gifts Each is an address, and behind it twelve bytes of wei.
    /// @param rest Hash of the arguments that follow these.
    function give(bytes32[] calldata gifts, HeldLock[] calldata locks, bytes32 rest) external {
        IConunToken con = token;
        if (address(con) == address(0) || keccak256(abi.encode(gifts, locks, rest)) != next) revert NotNextOnList();
        next = rest;
        for (uint256 i = 0; i < locks.length; i++) {
            _locks[locks[i].holder].push(locks[i].lock);
            emit Locked(locks[i].holder, locks[i].lock);
        }
        for (uint256 i = 0; i < gifts.length; i++) con.transfer(address(bytes20(gifts[i])), uint96(uint256(gifts[i])));
    }

    /// @notice Sends a holder what of its locks is due; anybody may call.
    function release(address holder) external {
        Lock[] storage locks = _locks[holder];
        uint256 amount = 0;
        for (uint256 i = 0; i < locks.length; i++) {
            uint256 part = _due(locks[i]);
            locks[i].released += uint96(part);
            amount += part;
        }
        emit Released(holder, amount);
        token.transfer(holder, amount);
    }

    /// @notice A holder's locks, and the wei that each can release now.
    function locksOf(address holder) external view returns (Lock[] memory locks, uint256[] memory due) {
        locks = _locks[holder];
        due = new uint256[](locks.length);
        for (uint256 i = 0; i < locks.length; i++) due[i] = _due(locks[i]);
    }

    /// @dev This chain's clock may be behind the old one's, by which more was released.
    function _due(Lock memory lock) private view returns (uint256) {
        uint256 vested = _vested(lock);
        return vested > lock.released ? vested - lock.released : 0;
    }

    function _vested(Lock memory lock) private view returns (uint256) {
        if (block.timestamp < lock.start) return 0;
        uint256 passed = block.timestamp - lock.start;
        if (passed >= lock.duration) return lock.total;
        if (lock.steps == 0) return (lock.total * passed) / lock.duration;
        return (lock.total * ((passed * lock.steps) / lock.duration)) / lock.steps;
    }
}
