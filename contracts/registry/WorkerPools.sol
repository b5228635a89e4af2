// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IWorkerPools} from "../interfaces/IWorkerPools.sol";
import {IWorkerRegistry} from "../interfaces/IWorkerRegistry.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";

/// @title Worker pools and worker profiles
/// @dev Immutable, and holds no funds. The market deploys it and reads it, but it does not depend on any market.
contract WorkerPools is IWorkerPools {
    using EnumerableSet for EnumerableSet.AddressSet;

    struct Entry {
        address manager;
        address nextManager;
        string name;
        EnumerableSet.AddressSet members;
    }

    uint256 private constant MAX_NAME_BYTES = 32;
    uint256 private constant MAX_MEMBERS = 256;
    uint256 private constant MAX_PROFILES = 256;
    uint256 private constant MAX_PROFILE_BYTES = 1024;

    /// @dev Sets of characters, with one bit for each.
    uint256 private constant LETTERS = (2 ** 26 - 1) << 0x61;
    uint256 private constant NAME_CHARACTERS = LETTERS | ((2 ** 10 - 1) << 0x30) | (1 << 0x2d);

    IWorkerRegistry private immutable REGISTRY;

    /// @inheritdoc IWorkerPools
    uint32 public poolCount;

    mapping(uint32 pool => Entry) private _pools;
    mapping(address manager => mapping(bytes32 nameHash => uint32 pool)) private _named;
    mapping(address owner => EnumerableSet.AddressSet) private _operators;
    mapping(address operator => bytes) private _profiles;

    constructor(IWorkerRegistry registry) {
        REGISTRY = registry;
    }

    /// @inheritdoc IWorkerPools
    function create(string calldata name, address[] calldata owners) external returns (uint32 pool) {
        if (!_isValidName(bytes(name))) revert PoolNameInvalid();
        pool = ++poolCount;
        _pools[pool].name = name;
        _setManager(pool, keccak256(bytes(name)));
        emit PoolCreated(pool, msg.sender, name);
        add(pool, owners);
    }

    /// @inheritdoc IWorkerPools
    function add(uint32 pool, address[] calldata owners) public {
        EnumerableSet.AddressSet storage members = _managed(pool).members;
        for (uint256 i = 0; i < owners.length; i++) {
            address owner = owners[i];
            if (owner == address(0)) revert PoolMemberInvalid();
            if (members.add(owner)) emit PoolMemberAdded(pool, owner);
        }
        if (members.length() > MAX_MEMBERS) revert PoolFull(pool, MAX_MEMBERS);
    }

    /// @inheritdoc IWorkerPools
    function remove(uint32 pool, address[] calldata owners) external {
        for (uint256 i = 0; i < owners.length; i++) {
            address owner = owners[i];
            Entry storage entry = owner == msg.sender ? _existing(pool) : _managed(pool);
            if (!entry.members.remove(owner)) revert NotPoolMember(pool, owner);
            emit PoolMemberRemoved(pool, owner);
        }
    }

    /// @inheritdoc IWorkerPools
    function offer(uint32 pool, address nextManager) external {
        _managed(pool).nextManager = nextManager;
        emit PoolOffered(pool, nextManager);
    }

    /// @inheritdoc IWorkerPools
    function accept(uint32 pool) external {
        Entry storage entry = _existing(pool);
        if (entry.nextManager != msg.sender) revert PoolNotOffered(pool, msg.sender);
        bytes32 nameHash = keccak256(bytes(entry.name));
        delete _named[entry.manager][nameHash];
        delete entry.nextManager;
        _setManager(pool, nameHash);
        emit PoolAccepted(pool, msg.sender);
    }

    /// @inheritdoc IWorkerPools
    function setProfile(bytes calldata profile) external {
        if (profile.length > MAX_PROFILE_BYTES) revert ProfileTooLarge(profile.length, MAX_PROFILE_BYTES);
        address owner = REGISTRY.ownerOf(msg.sender);
        if (owner == address(0)) revert OperatorWithoutOwner(msg.sender);
        EnumerableSet.AddressSet storage operators = _operators[owner];
        if (profile.length == 0) operators.remove(msg.sender);
        else if (operators.add(msg.sender) && operators.length() > MAX_PROFILES) _dropRevokedOperator(owner);
        _profiles[msg.sender] = profile;
        emit WorkerProfileSet(owner, msg.sender, profile);
    }

    // ------------------------------------------------------------------ views

    /// @inheritdoc IWorkerPools
    function list(uint32 first, uint32 count) external view returns (Pool[] memory pools) {
        if (first == 0 || first > poolCount) return pools;
        uint32 left = poolCount - first + 1;
        pools = new Pool[](count < left ? count : left);
        for (uint32 i = 0; i < pools.length; i++) {
            Entry storage entry = _pools[first + i];
            pools[i] = Pool(first + i, entry.manager, entry.nextManager, entry.name, uint32(entry.members.length()));
        }
    }

    /// @inheritdoc IWorkerPools
    function poolOf(address manager, string calldata name) external view returns (uint32) {
        return _named[manager][keccak256(bytes(name))];
    }

    /// @inheritdoc IWorkerPools
    function isMember(uint32 pool, address owner) external view returns (bool) {
        return _pools[pool].members.contains(owner);
    }

    /// @inheritdoc IWorkerPools
    function membersOf(uint32 pool) external view returns (address[] memory) {
        return _existing(pool).members.values();
    }

    /// @inheritdoc IWorkerPools
    function operatorsOf(address owner) external view returns (address[] memory) {
        return _operators[owner].values();
    }

    /// @inheritdoc IWorkerPools
    function profilesOf(address owner, address[] calldata operators) external view returns (bytes[] memory profiles) {
        profiles = new bytes[](operators.length);
        for (uint256 i = 0; i < operators.length; i++) {
            address operator = operators[i];
            if (_operators[owner].contains(operator) && REGISTRY.ownerOf(operator) == owner) {
                profiles[i] = _profiles[operator];
            }
        }
    }

    // ------------------------------------------------------------------ internal

    /// @dev Makes the sender the manager.
    function _setManager(uint32 pool, bytes32 nameHash) private {
        uint32 other = _named[msg.sender][nameHash];
        if (other != 0) revert PoolNameTaken(msg.sender, other);
        _named[msg.sender][nameHash] = pool;
        _pools[pool].manager = msg.sender;
    }

    /// @dev Frees one place in a full list, or reverts.
    function _dropRevokedOperator(address owner) private {
        EnumerableSet.AddressSet storage operators = _operators[owner];
        for (uint256 i = 0; i < MAX_PROFILES; i++) {
            address operator = operators.pos(i);
            if (REGISTRY.ownerOf(operator) == owner) continue;
            operators.remove(operator);
            return;
        }
        revert TooManyProfiles(owner, MAX_PROFILES);
    }

    function _existing(uint32 pool) private view returns (Entry storage entry) {
        entry = _pools[pool];
        if (entry.manager == address(0)) revert PoolUnknown(pool);
    }

    function _managed(uint32 pool) private view returns (Entry storage entry) {
        entry = _existing(pool);
        if (entry.manager != msg.sender) revert NotPoolManager(pool, msg.sender);
    }

    /// @dev The first character is a letter, so that a name cannot be mistaken for a number or an address.
    function _isValidName(bytes calldata name) private pure returns (bool) {
        if (name.length == 0 || name.length > MAX_NAME_BYTES) return false;
        for (uint256 i = 0; i < name.length; i++) {
            if (((i == 0 ? LETTERS : NAME_CHARACTERS) >> uint8(name[i])) & 1 == 0) return false;
        }
        return true;
    }
}
