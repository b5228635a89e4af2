// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IMembers} from "../interfaces/IMembers.sol";
import {Profiles} from "./Profiles.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Time} from "@openzeppelin/contracts/utils/types/Time.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";

/// @title The members of a network of one's own
contract Members is IMembers {
    using EnumerableSet for EnumerableSet.AddressSet;

    /// @param number No other seat ever has it: who comes back finds no votes by it, or about it.
    /// @param answered The last roll call that it has answered.
    /// @param leavesUntil The last second in which it is to leave.
    struct Seat {
        bytes32 key;
        uint48 number;
        uint48 answered;
        uint48 leavesUntil;
        Profile profile;
    }

    /// @param seat Number of the seat that it replaces; zero for a new one.
    struct Invited {
        Invitation invitation;
        uint48 seat;
    }

    /// @dev Each member talks to all others about each block.
    uint256 private constant MOST_SEATS = 32;
    uint48 private constant VOTE_TERM = 14 days;
    uint48 private constant LEAVING_TERM = 1 days;
    uint48 private constant CALL_TERM = 1 minutes;

    EnumerableSet.AddressSet private _accounts;
    mapping(address account => Seat) private _seats;
    mapping(address account => Invited) private _invited;
    mapping(bytes32 motion => uint256) private _timesPassed;
    mapping(bytes32 id => mapping(uint48 seat => uint256)) private _votesUntil;
    uint48 private _lastSeat;
    /// @dev Number of the last roll call, and its last second.
    uint48 private _call;
    uint48 private _callUntil;

    modifier onlyMember() {
        _requireMember(msg.sender);
        _;
    }

    constructor(Member[] memory founders) {
        for (uint256 i = 0; i < founders.length; i++) _seat(founders[i].account, founders[i].key, founders[i].profile);
    }

    // ------------------------------------------------------------------ motions

    /// @inheritdoc IMembers
    function vote(Motion calldata motion, bytes32 id) external onlyMember {
        if (id != _idOf(motion)) revert MotionOver(id);
        _votesUntil[id][_seats[msg.sender].number] = block.timestamp + VOTE_TERM;
        bool resigns = motion.leaving == msg.sender && motion.joining == address(0);
        bool passes = tallyOf(motion).missing == 0 || resigns;
        emit Voted(id, msg.sender, motion);
        if (!passes) return;
        _timesPassed[keccak256(abi.encode(motion))]++;
        emit MotionPassed(id);
        _carryOut(motion);
    }

    /// @inheritdoc IMembers
    function withdraw(bytes32 id) external onlyMember {
        delete _votesUntil[id][_seats[msg.sender].number];
        emit VoteWithdrawn(id, msg.sender);
    }

    // ------------------------------------------------------------------ seats

    /// @inheritdoc IMembers
    function takeSeat(bytes32 key, Profile calldata profile) external {
        Invitation memory invitation = invitationOf(msg.sender);
        if (invitation.until == 0) revert NotInvited(msg.sender);
        delete _invited[msg.sender];
        if (invitation.replaces != address(0)) _unseat(invitation.replaces);
        _seat(msg.sender, key, profile);
    }

    /// @inheritdoc IMembers
    function attend() external onlyMember {
        if (block.timestamp > _callUntil) _callRoll();
        _seats[msg.sender].answered = _call;
        // The absent first: without them the chain may do without one who is there.
        _release(false);
        _release(true);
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
    function isCalled(address account) external view returns (bool) {
        return _accounts.contains(account) && _seats[account].answered != _call && _staying() < _accounts.length();
    }

    /// @inheritdoc IMembers
    function tallyOf(Motion calldata motion) public view returns (Tally memory tally) {
        _requireFit(motion);
        tally.id = _idOf(motion);
        address[] memory accounts = _accounts.values();
        (uint256 voters, uint256 votes) = (0, 0);
        for (uint256 i = 0; i < accounts.length; i++) {
            if (block.timestamp > _votesUntil[tally.id][_seats[accounts[i]].number]) continue;
            // A member that is alone has no others: its own vote replaces its keys.
            if (accounts[i] != motion.leaving || accounts.length == 1) votes++;
            accounts[voters++] = accounts[i];
        }
        tally.voters = Arrays.slice(accounts, 0, voters);
        uint256 others = accounts.length - (_accounts.contains(motion.leaving) ? 1 : 0);
        tally.missing = Math.saturatingSub(others / 2 + 1, votes);
    }

    /// @inheritdoc IMembers
    function invitationOf(address account) public view returns (Invitation memory none) {
        Invited memory invited = _invited[account];
        bool holds = block.timestamp <= invited.invitation.until;
        // A seat that is gone was not voted to be one more.
        return holds && _seats[invited.invitation.replaces].number == invited.seat ? invited.invitation : none;
    }

    /// @inheritdoc IMembers
    function isLeaving(address account) public view returns (bool) {
        return block.timestamp <= _seats[account].leavesUntil;
    }

    // ------------------------------------------------------------------ internal

    function _carryOut(Motion calldata motion) private {
        if (motion.joining != address(0)) {
            Invitation memory invitation = Invitation(motion.leaving, uint40(block.timestamp + VOTE_TERM));
            _invited[motion.joining] = Invited(invitation, _seats[motion.leaving].number);
        } else if (_accounts.contains(motion.leaving)) {
            _seats[motion.leaving].leavesUntil = Time.timestamp() + LEAVING_TERM;
            _callRoll();
        } else {
            delete _invited[motion.leaving];
        }
        for (uint256 i = 0; i < motion.calls.length; i++) {
            Address.functionCall(motion.calls[i].to, motion.calls[i].data);
        }
    }

    function _callRoll() private {
        _call++;
        _callUntil = Time.timestamp() + CALL_TERM;
    }

    /// @dev Lets those go who are to leave and have answered, or have not, while blocks can be made without them: that
    /// takes more than two thirds of the seats, and so is never true of the last one.
    function _release(bool hasAnswered) private {
        address[] memory accounts = _accounts.values();
        uint256 there = 0;
        for (uint256 i = 0; i < accounts.length; i++) if (_seats[accounts[i]].answered == _call) there++;
        for (uint256 i = 0; i < accounts.length; i++) {
            if (!isLeaving(accounts[i]) || (_seats[accounts[i]].answered == _call) != hasAnswered) continue;
            if (hasAnswered) there--;
            if (3 * there <= 2 * (_accounts.length() - 1)) return;
            _unseat(accounts[i]);
        }
    }

    function _seat(address account, bytes32 key, Profile memory profile) private {
        _requireRoom();
        if (key == 0) revert KeyUnfit(key);
        // Two seats with one key would be one to the consensus, and the second to leave would be unknown to it.
        for (uint256 i = 0; i < _accounts.length(); i++) if (_seats[_accounts.at(i)].key == key) revert KeyUnfit(key);
        if (!_accounts.add(account)) revert AlreadyMember(account);
        (_seats[account].key, _seats[account].number) = (key, ++_lastSeat);
        emit SeatChanged(account, key, true);
        _publish(account, profile);
    }

    function _unseat(address account) private {
        emit SeatChanged(account, _seats[account].key, false);
        _accounts.remove(account);
        delete _seats[account];
    }

    function _publish(address account, Profile memory profile) private {
        if (!Profiles.isFit(profile)) revert ProfileUnfit();
        // People vote on members by their names.
        bytes32 name = keccak256(bytes(profile.name));
        for (uint256 i = 0; i < _accounts.length(); i++) {
            address other = _accounts.at(i);
            if (other != account && keccak256(bytes(_seats[other].profile.name)) == name)
                revert NameTaken(profile.name);
        }
        _seats[account].profile = profile;
        emit ProfilePublished(account, profile);
    }

    function _idOf(Motion calldata motion) private view returns (bytes32) {
        bytes32 digest = keccak256(abi.encode(motion));
        return keccak256(abi.encode(digest, _timesPassed[digest], _seats[motion.leaving].number));
    }

    /// @dev How many members are not to leave.
    function _staying() private view returns (uint256 count) {
        for (uint256 i = 0; i < _accounts.length(); i++) if (!isLeaving(_accounts.at(i))) count++;
    }

    function _requireMember(address account) private view {
        if (!_accounts.contains(account)) revert NotMember(account);
    }

    function _requireRoom() private view {
        if (_accounts.length() == MOST_SEATS) revert SeatsFull(MOST_SEATS);
    }

    function _requireFit(Motion calldata motion) private view {
        bool isOfSeats = motion.leaving != address(0) || motion.joining != address(0);
        // This contract runs no node: by a motion's calls it would take a seat that signs nothing.
        if (isOfSeats == (motion.calls.length > 0) || motion.joining == address(this)) revert MotionUnfit();
        if (motion.joining != address(0)) _requireInvitable(motion.joining, motion.leaving);
        else if (isOfSeats && invitationOf(motion.leaving).until == 0) _requireRemovable(motion.leaving);
    }

    function _requireInvitable(address account, address replaces) private view {
        if (_accounts.contains(account)) revert AlreadyMember(account);
        Invitation memory invitation = invitationOf(account);
        if (invitation.until != 0 && invitation.replaces == replaces) revert AlreadyInvited(account);
        if (replaces == address(0)) _requireRoom();
        else _requireMember(replaces);
    }

    function _requireRemovable(address account) private view {
        _requireMember(account);
        // Else who is voted out could resign in each block, and no roll call would ever be complete.
        if (isLeaving(account)) revert AlreadyLeaving(account);
        if (_staying() == 1) revert LastMember(account);
    }
}
