// SPDX-License-Identifier: Apache-2.0
// Contracts of others import it: no compiler is pinned.
// solhint-disable-next-line compiler-version
pragma solidity ^0.8.28;

/// @title Named groups of stake owners, and the profiles of their workers
/// @notice Only members can claim the batches of a job that names a pool. Pools are numbered from 1 and never deleted.
interface IWorkerPools {
    /// @param manager Adds and removes members; not a member unless it adds itself.
    /// @param nextManager May accept the management; zero if it is offered to nobody.
    /// @param name Unique among the manager's pools.
    struct Pool {
        uint32 id;
        address manager;
        address nextManager;
        string name;
        uint32 memberCount;
    }

    event PoolCreated(uint32 indexed pool, address indexed manager, string name);
    event PoolMemberAdded(uint32 indexed pool, address indexed owner);
    event PoolMemberRemoved(uint32 indexed pool, address indexed owner);
    /// @notice An offer to the zero address withdraws the previous offer.
    event PoolOffered(uint32 indexed pool, address indexed nextManager);
    event PoolAccepted(uint32 indexed pool, address indexed manager);
    event WorkerProfileSet(address indexed owner, address indexed operator, bytes profile);

    error PoolUnknown(uint32 pool);
    error PoolNameInvalid();
    error PoolNameTaken(address manager, uint32 pool);
    error PoolFull(uint32 pool, uint256 limit);
    error PoolMemberInvalid();
    error NotPoolManager(uint32 pool, address caller);
    error PoolNotOffered(uint32 pool, address caller);
    error NotPoolMember(uint32 pool, address owner);
    error OperatorWithoutOwner(address operator);
    error ProfileTooLarge(uint256 size, uint256 limit);
    error TooManyProfiles(address owner, uint256 limit);

    /// @notice Creates a pool that the sender manages.
    /// @param name 1 to 32 lowercase letters, digits and hyphens, starting with a letter.
    /// @param owners Its first members.
    function create(string calldata name, address[] calldata owners) external returns (uint32 pool);

    /// @notice Adds stake owners, up to 256 members in all. Existing members are skipped. Manager only.
    function add(uint32 pool, address[] calldata owners) external;

    /// @notice Removes members; their existing claims are not affected. A member may remove itself.
    function remove(uint32 pool, address[] calldata owners) external;

    /// @notice Offers the management to another account. Manager only.
    function offer(uint32 pool, address nextManager) external;

    /// @notice Accepts an offer. Without this step, a stranger could choose the pool behind a name of the sender's.
    function accept(uint32 pool) external;

    /// @notice Publishes the profile of the sender, an authorised operator. An empty profile withdraws it.
    /// @param profile At most 1,024 bytes, which this contract does not interpret. An owner can have 256 profiles.
    function setProfile(bytes calldata profile) external;

    function poolCount() external view returns (uint32);

    /// @notice Up to `count` pools, starting with number `first`.
    function list(uint32 first, uint32 count) external view returns (Pool[] memory);

    /// @notice Zero if the manager has no pool of this name.
    function poolOf(address manager, string calldata name) external view returns (uint32);

    function isMember(uint32 pool, address owner) external view returns (bool);

    function membersOf(uint32 pool) external view returns (address[] memory);

    /// @notice The operators that published a profile for this owner, including those revoked since.
    function operatorsOf(address owner) external view returns (address[] memory);

    /// @notice A profile is empty unless its operator works for this owner now.
    function profilesOf(address owner, address[] calldata operators) external view returns (bytes[] memory);
}
