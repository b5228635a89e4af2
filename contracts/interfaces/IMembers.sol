// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Who makes the blocks of a network of one's own
/// @notice Each member has one seat and one vote, about blocks as about motions. No motion can stop the chain: a seat
/// is taken by a node that runs, with the key that it runs with, and given up only while enough others are there.
interface IMembers {
    /// @notice What a member says of itself. Its addresses are visible ASCII, 1,024 characters together at most.
    /// @param name Up to 32 small letters, digits and hyphens; no other member has it.
    /// @param country Two capital letters (ISO 3166-1).
    /// @param url Where people reach it.
    /// @param consensusPeer Where other members reach its CometBFT: `ID@HOST:PORT`.
    /// @param executionPeer And its geth: `enode://...`.
    struct Profile {
        string name;
        bytes2 country;
        string url;
        string consensusPeer;
        string executionPeer;
    }

    /// @param account Votes, and is paid for the blocks that the member makes.
    /// @param key The public key that signs its blocks (Ed25519).
    struct Member {
        address account;
        bytes32 key;
        Profile profile;
    }

    struct Call {
        address to;
        bytes data;
    }

    /// @notice What is voted on: somebody joins, or leaves, or both, which replaces a member's keys; or the members
    /// call contracts together. If who is to leave is only invited, the invitation ends.
    struct Motion {
        address leaving;
        address joining;
        Call[] calls;
    }

    /// @param replaces Whose seat it takes; zero for a new one.
    /// @param until The last second in which it can.
    struct Invitation {
        address replaces;
        uint40 until;
    }

    /// @notice How a motion stands.
    /// @param id Is new each time that the motion has passed, and when the seat that it is about is another.
    /// @param voters The members whose votes for it hold.
    /// @param missing Votes that it still needs. Where members have left that may be none: the next vote passes it.
    struct Tally {
        bytes32 id;
        address[] voters;
        uint256 missing;
    }

    event Voted(bytes32 indexed id, address indexed member, Motion motion);
    event VoteWithdrawn(bytes32 indexed id, address indexed member);
    event MotionPassed(bytes32 indexed id);
    /// @notice The members' nodes hand these to the consensus: from the block after next on the key signs, or no more.
    event SeatChanged(address indexed account, bytes32 indexed key, bool isTaken);
    event ProfilePublished(address indexed account, Profile profile);

    error AlreadyInvited(address account);
    error AlreadyLeaving(address account);
    error AlreadyMember(address account);
    error KeyUnfit(bytes32 key);
    error LastMember(address account);
    error MotionOver(bytes32 id);
    error MotionUnfit();
    error NameTaken(string name);
    error NotInvited(address account);
    error NotMember(address account);
    error ProfileUnfit();
    error SeatsFull(uint256 seats);

    /// @notice Votes for a motion, for two weeks. It passes with the vote that makes more than half of the members, the
    /// one who is to leave left out. Who votes to leave needs nobody else.
    /// @param id That of its tally: a vote that comes too late must not begin the same motion again.
    function vote(Motion calldata motion, bytes32 id) external;

    /// @notice Takes a vote back.
    function withdraw(bytes32 id) external;

    /// @notice Takes the seat to which the sender is invited. Its node sends this once it has caught up with the chain.
    function takeSeat(bytes32 key, Profile calldata profile) external;

    /// @notice Answers the roll call: the sender's node runs. Whoever is to leave does so as soon as more than two
    /// thirds of the others have answered: the chain goes on with them. A call begins when somebody is to leave, and
    /// lasts a minute; who answers later begins a new one, for the others may have gone since.
    function attend() external;

    /// @notice Changes what the sender says of itself.
    function publish(Profile calldata profile) external;

    function members() external view returns (Member[] memory);

    /// @notice Reverts as `vote` does for a motion that cannot be made now.
    function tallyOf(Motion calldata motion) external view returns (Tally memory);

    /// @notice Empty unless it can be used: it holds for two weeks, and no longer than the seat that it is for.
    function invitationOf(address account) external view returns (Invitation memory);

    /// @notice Whether a member is to leave, and waits for the others to attend. That lapses after a day.
    function isLeaving(address account) external view returns (bool);

    /// @notice Whether somebody is to leave, and this member has not answered the last roll call.
    function isCalled(address account) external view returns (bool);
}
