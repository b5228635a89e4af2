// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Funds} from "./Funds.sol";
import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {BitMaps} from "@openzeppelin/contracts/utils/structs/BitMaps.sol";

/// @title Pays a table of addresses and amounts by one transaction
/// @notice The rows are the leaves of a Merkle sum tree. So a row's own proof shows that its money is here, whatever
/// the other rows say. Nobody has power over this contract.
contract PayLists is Multicall, ReentrancyGuardTransient {
    using BitMaps for BitMaps.BitMap;

    /// @param key A payer posts one list under it. Sent again, a table has another root and another end.
    /// @param depth Levels below the root. All rows are that deep, so no two can have one index.
    /// @param until From this second on the payer may take back what nobody has claimed.
    struct List {
        address payer;
        bytes32 key;
        address token;
        bytes32 root;
        uint128 total;
        uint8 depth;
        uint40 until;
    }

    /// @param message Hash of what the payer wrote to the receiver, as it is encrypted.
    struct Row {
        uint32 index;
        address to;
        uint128 amount;
        bytes32 message;
    }

    /// @notice Where there is no row, both are zero.
    struct Node {
        bytes32 hash;
        uint128 sum;
    }

    /// @param postedAt By this second its event is found; zero if it was never posted.
    struct Account {
        uint40 postedAt;
        uint128 left;
    }

    mapping(bytes32 list => Account) public accounts;
    mapping(address payer => mapping(bytes32 key => bytes32 list)) public listOf;
    mapping(bytes32 list => BitMaps.BitMap) private _claimed;

    /// @param locator Where the rows can be had.
    event ListPosted(bytes32 indexed list, address indexed payer, List terms, bytes locator);
    event ListClaimed(bytes32 indexed list, uint32 index, address indexed to, uint128 amount);
    event ListReclaimed(bytes32 indexed list, uint128 amount);

    error NotThePayer(address payer);
    error ListInvalid();
    error ListRepeated(bytes32 list);
    error ListNotOver(uint40 until);
    error ListEmpty(bytes32 list);
    error RowInvalid(uint32 index);

    modifier onlyPayer(List calldata list) {
        require(msg.sender == list.payer, NotThePayer(list.payer));
        _;
    }

    /// @param permit A `Funds.Permit`, or nothing.
    function post(
        List calldata list,
        bytes calldata locator,
        bytes calldata permit
    ) external nonReentrant onlyPayer(list) {
        require(list.total != 0 && list.depth <= 32 && list.until > block.timestamp, ListInvalid());
        bytes32 id = listOf[msg.sender][list.key];
        require(id == 0, ListRepeated(id));
        id = listId(list);
        listOf[msg.sender][list.key] = id;
        accounts[id] = Account({postedAt: uint40(block.timestamp), left: list.total});
        emit ListPosted(id, msg.sender, list, locator);
        Funds.usePermit(list.token, msg.sender, permit);
        Funds.take(list.token, msg.sender, list.total);
    }

    /// @notice Pays a row to its receiver. Anybody may; a row that was paid does nothing.
    /// @param siblings From the leaf upwards.
    function claim(List calldata list, Row calldata row, Node[] calldata siblings) external nonReentrant {
        require(_holds(list, row, siblings), RowInvalid(row.index));
        bytes32 id = listId(list);
        if (_claimed[id].get(row.index)) return;
        Account storage account = accounts[id];
        require(account.postedAt != 0 && account.left >= row.amount, ListEmpty(id));
        _claimed[id].set(row.index);
        account.left -= row.amount;
        emit ListClaimed(id, row.index, row.to, row.amount);
        Funds.give(list.token, row.to, row.amount);
    }

    function reclaim(List calldata list) external nonReentrant onlyPayer(list) {
        require(block.timestamp >= list.until, ListNotOver(list.until));
        bytes32 id = listId(list);
        uint128 left = accounts[id].left;
        require(left != 0, ListEmpty(id));
        accounts[id].left = 0;
        emit ListReclaimed(id, left);
        Funds.give(list.token, list.payer, left);
    }

    function isClaimed(bytes32 list, uint32 index) external view returns (bool) {
        return _claimed[list].get(index);
    }

    /// @notice The same for all rows at once: row `i` is bit `i % 256` of word `i / 256`.
    function claimedWords(bytes32 list, uint256 count) external view returns (uint256[] memory words) {
        words = new uint256[](count);
        for (uint256 i = 0; i < count; ++i) words[i] = _claimed[list]._data[i];
    }

    function listId(List calldata list) public pure returns (bytes32) {
        return keccak256(abi.encode(list));
    }

    function _holds(List calldata list, Row calldata row, Node[] calldata siblings) private pure returns (bool) {
        if (siblings.length != list.depth || uint256(row.index) >> list.depth != 0) return false;
        bytes32 hash = keccak256(abi.encode(row));
        uint256 sum = row.amount;
        for (uint256 level = 0; level < siblings.length; ++level) {
            Node calldata other = siblings[level];
            bool isLeft = (row.index >> level) & 1 == 0;
            hash = keccak256(
                isLeft ? abi.encode(hash, sum, other.hash, other.sum) : abi.encode(other.hash, other.sum, hash, sum)
            );
            sum += other.sum;
        }
        return hash == list.root && sum == list.total;
    }
}
