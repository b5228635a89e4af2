// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMembers} from "../interfaces/IMembers.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Time} from "@openzeppelin/contracts/utils/types/Time.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";

/// @title The members of a network of one's own
contract Members is IMembers {
    using EnumerableSet for EnumerableSet.AddressSet;

    /// @param since Votes from before count for nothing.
    /// @param leavesUntil The last second in which it is to leave.
    struct Seat {
        bytes32 key;
        uint48 since;
        uint48 attended;
        uint48 leavesUntil;
        Profile profile;
    }

    /// @dev So many founders fit into one transaction.
    uint256 private constant MOST_SEATS = 32;
    uint256 private constant LONGEST_NAME = 64;
    /// @dev Bytes of a profile's three addresses together.
    uint256 private constant LONGEST_ADDRESSES = 1024;
    uint48 private constant VOTE_TERM = 14 days;
    uint48 private constant LEAVING_TERM = 1 days;
    uint48 private constant ATTENDANCE_TERM = 5 minutes;
    uint48 private constant CALL_PERIOD = 1 minutes;

    EnumerableSet.AddressSet private _accounts;
    mapping(address account => Seat) private _seats;
    mapping(address account => Invitation) private _invitations;
    mapping(bytes32 motion => uint256) private _timesPassed;
    mapping(bytes32 id => mapping(address account => uint256)) private _votedAt;

    modifier onlyMember() {
        _requireMember(msg.sender);
        _;
    }

    constructor(Member[] memory founders) {
        for (uint256 i = 0; i < founders.length; i++) _seat(founders[i].account, founders[i].key, founders[i].profile);
    }

    // ------------------------------------------------------------------ motions

    /// @inheritdoc IMembers
    function vote(Motion calldata motion) external onlyMember {
        _requireFit(motion);
        bytes32 id = idOf(motion);
        _votedAt[id][msg.sender] = block.timestamp;
        emit Voted(id, msg.sender, motion);
        bool resigns = motion.leaving == msg.sender && motion.joining == address(0);
        if (!resigns && !_hasMajority(id, motion.leaving)) return;

        _timesPassed[keccak256(abi.encode(motion))]++;
        emit MotionPassed(id);
        if (motion.joining != address(0)) {
            _invitations[motion.joining] = Invitation(motion.leaving, uint40(block.timestamp + VOTE_TERM));
        } else if (motion.leaving != address(0)) {
            _seats[motion.leaving].leavesUntil = Time.timestamp() + LEAVING_TERM;
        }
        for (uint256 i = 0; i < motion.calls.length; i++)
            Address.functionCall(motion.calls[i].to, motion.calls[i].data);
    }

    /// @inheritdoc IMembers
    function withdraw(bytes32 id) external onlyMember {
        delete _votedAt[id][msg.sender];
        emit VoteWithdrawn(id, msg.sender);
    }

    // ------------------------------------------------------------------ seats

    /// @inheritdoc IMembers
    function takeSeat(bytes32 key, Profile calldata profile) external {
        Invitation memory invitation = _invitations[msg.sender];
        if (block.timestamp > invitation.until) revert NotInvited(msg.sender);
        delete _invitations[msg.sender];
        if (invitation.replaces != address(0)) {
            // A seat that is gone was not voted to be one more.
            _requireMember(invitation.replaces);
            _unseat(invitation.replaces);
        }
        _seat(msg.sender, key, profile);
    }

    /// @inheritdoc IMembers
    function attend() external onlyMember {
        _seats[msg.sender].attended = Time.timestamp();
        address[] memory accounts = _accounts.values();
        for (uint256 i = 0; i < accounts.length; i++) {
            if (isLeaving(accounts[i]) && _goesOnWithout(accounts[i])) _unseat(accounts[i]);
        }
    }

    /// @inheritdoc IMembers
    function publish(Profile calldata profile) external onlyMember {
        _publish(msg.sender, profile);
    }

    // ------------------------------------------------------------------ views

    /// @inheritdoc IMembers
    function members() external view returns (Member[] memory all) {
        all = new Member[](_accounts.length());
        for (uint256 i = 0; i < all.length; i++) {
            address account = _accounts.at(i);
            all[i] = Member(account, _seats[account].key, _seats[account].profile);
        }
    }

    /// @inheritdoc IMembers
    function invitationOf(address account) external view returns (Invitation memory invitation) {
        if (block.timestamp <= _invitations[account].until) return _invitations[account];
    }

    /// @inheritdoc IMembers
    function isCalled(address account) external view returns (bool) {
        if (!_accounts.contains(account) || block.timestamp < _seats[account].attended + CALL_PERIOD) return false;
        for (uint256 i = 0; i < _accounts.length(); i++) if (isLeaving(_accounts.at(i))) return true;
        return false;
    }

    /// @inheritdoc IMembers
    function idOf(Motion calldata motion) public view returns (bytes32) {
        bytes32 digest = keccak256(abi.encode(motion));
        return keccak256(abi.encode(digest, _timesPassed[digest]));
    }

    /// @inheritdoc IMembers
    function votersOf(bytes32 id) external view returns (address[] memory voters) {
        address[] memory accounts = _accounts.values();
        uint256 count = 0;
        for (uint256 i = 0; i < accounts.length; i++) if (_hasVoted(id, accounts[i])) accounts[count++] = accounts[i];
        voters = new address[](count);
        for (uint256 i = 0; i < count; i++) voters[i] = accounts[i];
    }

    /// @inheritdoc IMembers
    function isLeaving(address account) public view returns (bool) {
        return block.timestamp <= _seats[account].leavesUntil;
    }

    // ------------------------------------------------------------------ internal

    function _seat(address account, bytes32 key, Profile memory profile) private {
        if (_accounts.length() == MOST_SEATS) revert SeatsFull(MOST_SEATS);
        if (key == 0) revert KeyUnfit(key);
        // Two seats with one key would be one to the consensus, and the second to leave would be unknown to it.
        for (uint256 i = 0; i < _accounts.length(); i++) if (_seats[_accounts.at(i)].key == key) revert KeyUnfit(key);
        if (!_accounts.add(account)) revert AlreadyMember(account);
        (_seats[account].key, _seats[account].since) = (key, Time.timestamp());
        emit SeatChanged(account, key, true);
        _publish(account, profile);
    }

    function _unseat(address account) private {
        emit SeatChanged(account, _seats[account].key, false);
        _accounts.remove(account);
        delete _seats[account];
    }

    function _publish(address account, Profile memory profile) private {
        uint256 name = bytes(profile.name).length;
        uint256 addresses =
            bytes(profile.url).length + bytes(profile.consensusPeer).length + bytes(profile.executionPeer).length;
        if (name == 0 || name > LONGEST_NAME || addresses > LONGEST_ADDRESSES) revert ProfileUnfit();
        _seats[account].profile = profile;
        emit ProfilePublished(account, profile);
    }

    function _requireMember(address account) private view {
        if (!_accounts.contains(account)) revert NotMember(account);
    }

    function _requireFit(Motion calldata motion) private view {
        bool isOfSeats = motion.leaving != address(0) || motion.joining != address(0);
        if (isOfSeats == (motion.calls.length > 0)) revert MotionUnfit();
        if (_accounts.contains(motion.joining)) revert AlreadyMember(motion.joining);
        if (motion.leaving == address(0)) return;
        _requireMember(motion.leaving);
        if (motion.joining == address(0) && _accounts.length() == 1) revert LastMember(motion.leaving);
    }

    function _hasVoted(bytes32 id, address account) private view returns (bool) {
        uint256 time = _votedAt[id][account];
        return time >= _seats[account].since && block.timestamp <= time + VOTE_TERM;
    }

    /// @dev A member that is alone has no others: its own vote replaces its keys.
    function _hasMajority(bytes32 id, address concerned) private view returns (bool) {
        (uint256 others, uint256 votes) = (0, 0);
        for (uint256 i = 0; i < _accounts.length(); i++) {
            if (_accounts.at(i) == concerned) continue;
            others++;
            if (_hasVoted(id, _accounts.at(i))) votes++;
        }
        return others == 0 || 2 * votes > others;
    }

    /// @dev Blocks need more than two thirds of the seats; never true of the last one.
    function _goesOnWithout(address leaving) private view returns (bool) {
        uint256 there = 0;
        for (uint256 i = 0; i < _accounts.length(); i++) {
            address account = _accounts.at(i);
            if (account != leaving && block.timestamp <= _seats[account].attended + ATTENDANCE_TERM) there++;
        }
        return 3 * there > 2 * (_accounts.length() - 1);
    }
}
