// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {ProjectPot} from "./ProjectPot.sol";
import {Overseen} from "../governance/Overseen.sol";
import {IConunToken} from "../interfaces/IConunToken.sol";
import {IFeeWaiver} from "../interfaces/IFeeWaiver.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {IPots} from "../interfaces/IPots.sol";
import {SponsorRules} from "../libraries/SponsorRules.sol";
import {JobId, MILLION, MONTH, NO_VOTER, Timestamp} from "../types/Types.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";

/// @title Money for research, paid out as wages for computing
/// @notice Anybody registers a project; governance approves it for a time. From the common pot projects get grants each
/// month, by weights that governance sets; anybody may donate to one or to all. What a project has pays for its jobs,
/// through the market and by measured steps, and nothing else. Nobody can prove that a job is worth running: so a pot
/// pays in public, with notice, and a part of itself a week.
contract ResearchFund is IFeeWaiver, IPots, Overseen {
    using Checkpoints for Checkpoints.Trace208;

    /// @param lead Says who belongs to the project.
    /// @param until When its approval ends; zero: it has none.
    /// @param weight Its part of the grants, in millionths.
    /// @param suspended Gets nothing and begins nothing, until it is approved again.
    /// @param pot Holds its money.
    struct Project {
        address lead;
        uint40 until;
        uint32 weight;
        bool suspended;
        ProjectPot pot;
    }

    /// @notice What a project has announced or paid for one job.
    /// @param project Whose job it is.
    /// @param waiting Wei that were announced and not paid.
    /// @param readyAt From when they can be paid.
    /// @param deadline The job's posting deadline.
    /// @param paid Whether the pot has paid anything.
    struct Sponsorship {
        bytes32 project;
        uint96 waiting;
        uint40 readyAt;
        uint32 deadline;
        bool paid;
    }

    /// @notice Time between the announcement of a job and the first payment for it.
    uint256 public constant NOTICE = 3 days;
    /// @dev Within this time a pot pays one part in so many of itself at most.
    uint256 private constant PACE = 7 days;
    uint256 private constant PACE_PART = 4;
    /// @dev All jobs of a project are stopped in one call.
    uint256 private constant MOST_JOBS = 64;
    /// @dev Nobody gets more than a quarter.
    uint256 private constant MOST_WEIGHT = 250_000;
    /// @dev All grants of a month are paid in one call.
    uint256 private constant MOST_WEIGHTED = 50;
    /// @dev One part in so many of the common pot is granted each month.
    uint256 private constant GRANT_PART = 24;
    /// @dev Time to spend what is left after the approval's end.
    uint256 private constant GRACE = 90 days;
    uint256 private constant LONGEST_ABOUT = 4096;

    IConunToken public immutable token;
    IJobMarket public immutable market;

    /// @notice Wei for 10^9 steps that a sponsored job may offer at most, to all its replicas together.
    uint96 public highestStepPrice;
    /// @notice The last month whose grants were paid.
    uint40 public grantedMonth;
    mapping(bytes32 id => Project) private _projects;
    mapping(bytes32 id => mapping(address requester => bool)) private _members;
    bytes32[] private _weighted;
    mapping(JobId => Sponsorship) private _sponsorships;
    /// @dev The jobs that have a sponsorship.
    mapping(bytes32 id => JobId[]) private _jobs;
    /// @dev Sums of all that a pot ever paid.
    mapping(bytes32 id => Checkpoints.Trace208) private _paid;

    event ProjectRegistered(bytes32 indexed id, address indexed lead, address pot, string about);
    event ProjectApproved(bytes32 indexed id, uint40 until);
    event ProjectSuspended(bytes32 indexed id, address indexed by);
    event ProjectEnded(bytes32 indexed id, uint256 amount);
    event MemberSet(bytes32 indexed id, address indexed requester, bool member);
    event WeightsSet(bytes32[] ids, uint32[] parts);
    event HighestStepPriceSet(uint96 price);
    event Donated(bytes32 indexed id, address indexed donor, uint256 amount);
    event GrantPaid(bytes32 indexed id, uint256 amount);
    event SponsorshipAnnounced(
        bytes32 indexed id,
        JobId indexed jobId,
        address indexed member,
        uint256 amount,
        uint256 readyAt
    );
    event SponsorshipCancelled(bytes32 indexed id, JobId indexed jobId, address indexed by, uint256 amount);
    event JobSponsored(bytes32 indexed id, JobId indexed jobId, address indexed requester, uint256 amount);

    error AboutTooLong(uint256 length, uint256 most);
    error AlreadyGranted(uint256 month);
    error JobNotSponsorable(string field);
    error NotCouncil(address caller);
    error NotLead(bytes32 id, address caller);
    error NotMember(bytes32 id, address caller);
    error PotPaceExceeded(bytes32 id);
    error PotTooSmall(bytes32 id, uint256 left);
    error ProjectExists(bytes32 id);
    error ProjectNotActive(bytes32 id);
    error ProjectNotOver(bytes32 id, uint256 endsAt);
    error SponsorshipNotAnnounced(JobId jobId);
    error SponsorshipNotDue(JobId jobId, uint256 readyAt);
    error TooManySponsorships(bytes32 id, uint256 most);
    error WeightsInvalid();

    modifier onlyGovernor() {
        if (msg.sender != governor) revert NotGovernor(msg.sender);
        _;
    }

    constructor(
        IJobMarket market_,
        address governor_,
        address council_,
        uint96 highestStepPrice_
    ) Overseen(governor_, council_) {
        market = market_;
        token = market_.token();
        _setHighestStepPrice(highestStepPrice_);
        grantedMonth = uint40(block.timestamp / MONTH);
        IVotes(address(token)).delegate(NO_VOTER);
    }

    // ------------------------------------------------------------------ projects

    /// @notice Registers a project that the sender leads and belongs to. `about` says what it is, or where to read it.
    function register(bytes32 salt, string calldata about) external returns (bytes32 id) {
        if (bytes(about).length > LONGEST_ABOUT) revert AboutTooLong(bytes(about).length, LONGEST_ABOUT);
        id = keccak256(abi.encode(block.chainid, address(this), msg.sender, salt));
        Project storage project_ = _projects[id];
        if (project_.lead != address(0)) revert ProjectExists(id);
        project_.lead = msg.sender;
        project_.pot = new ProjectPot(token, market);
        emit ProjectRegistered(id, msg.sender, address(project_.pot), about);
        _setMember(id, msg.sender, true);
    }

    /// @notice Says who may post jobs for a project; only its lead.
    function setMember(bytes32 id, address requester, bool member) external {
        if (msg.sender != _projects[id].lead) revert NotLead(id, msg.sender);
        _setMember(id, requester, member);
    }

    /// @notice Announces that a project's pot pays for a job that is posted; only members. `pay` does it, after the
    /// notice. To announce more for the same job begins the notice anew, for all that is not paid. What the job does
    /// not spend comes back: `JobMarket.refund` to the pot, which anybody may call.
    function sponsor(IJobMarket.JobSpec calldata spec, uint96 amount) external {
        bytes32 id = spec.project;
        if (!isActive(id)) revert ProjectNotActive(id);
        if (!_members[id][msg.sender]) revert NotMember(id, msg.sender);
        _requireSponsorable(spec);
        uint256 readyAt = block.timestamp + NOTICE;
        if (spec.postingDeadline <= readyAt) revert JobNotSponsorable("postingDeadline");
        JobId jobId = market.jobIdOf(spec);
        // Posting is what shows its program to all.
        IMarketTypes.Job memory job = market.job(jobId);
        if (Timestamp.unwrap(job.postedAt) == 0) revert IMarketTypes.JobUnknown(jobId);
        if (job.seed == 0) revert IMarketTypes.JobIsClosed(jobId);
        Sponsorship memory one = _sponsorships[jobId];
        uint256 left = token.balanceOf(address(_projects[id].pot));
        if (uint256(one.waiting) + amount > left) revert PotTooSmall(id, left);
        if (one.project == 0) _list(id, jobId);
        _sponsorships[jobId] = Sponsorship(id, one.waiting + amount, uint40(readyAt), spec.postingDeadline, one.paid);
        emit SponsorshipAnnounced(id, jobId, msg.sender, amount, readyAt);
    }

    /// @notice Takes back what was announced for a job, and closes the job if the pot has paid for it. The project's
    /// lead, council or timelock.
    function cancel(JobId jobId) external {
        if (!_isRunning(jobId)) revert SponsorshipNotAnnounced(jobId);
        bytes32 id = _sponsorships[jobId].project;
        if (msg.sender != _projects[id].lead && !_oversees(msg.sender)) revert NotLead(id, msg.sender);
        _stop(jobId);
    }

    // ------------------------------------------------------------------ anyone

    /// @notice Adds to a job's budget what was announced for it, once the notice is over, as far as the pot may pay
    /// this week; the rest waits for a later call.
    function pay(IJobMarket.JobSpec calldata spec) external returns (uint96 amount) {
        (bytes32 id, JobId jobId) = (spec.project, market.jobIdOf(spec));
        if (!isActive(id)) revert ProjectNotActive(id);
        Sponsorship storage due = _sponsorships[jobId];
        if (due.waiting == 0) revert SponsorshipNotAnnounced(jobId);
        if (block.timestamp < due.readyAt) revert SponsorshipNotDue(jobId, due.readyAt);
        // The highest price may have been lowered since.
        _requireSponsorable(spec);
        amount = uint96(Math.min(due.waiting, allowanceOf(id)));
        if (amount == 0) revert PotPaceExceeded(id);
        due.waiting -= amount;
        due.paid = true;
        _paid[id].push(uint48(block.timestamp), _paid[id].latest() + amount);
        emit JobSponsored(id, jobId, spec.requester, amount);
        _projects[id].pot.pay(spec, amount);
    }

    /// @notice Gives CON to an active project, or with the id zero to all; the sender must have approved it.
    function donate(bytes32 id, uint256 amount) external {
        if (id != 0 && !isActive(id)) revert ProjectNotActive(id);
        emit Donated(id, msg.sender, amount);
        token.transferFrom(msg.sender, id == 0 ? address(this) : address(_projects[id].pot), amount);
    }

    /// @notice Pays a month's grants: a 24th of the common pot by weight, once a month. Parts of projects that are not
    /// active stay in the pot.
    function grant() external {
        uint256 month = block.timestamp / MONTH;
        if (month == grantedMonth) revert AlreadyGranted(month);
        grantedMonth = uint40(month);
        uint256 whole = token.balanceOf(address(this)) / GRANT_PART;
        for (uint256 i = 0; i < _weighted.length; i++) {
            bytes32 id = _weighted[i];
            uint256 amount = (whole * _projects[id].weight) / MILLION;
            if (amount == 0 || !isActive(id)) continue;
            emit GrantPaid(id, amount);
            token.transfer(address(_projects[id].pot), amount);
        }
    }

    /// @notice Moves what a project has left into the common pot, 90 days after its approval's end. May be repeated:
    /// its jobs can give more back.
    function end(bytes32 id) external {
        Project storage project_ = _projects[id];
        if (project_.lead == address(0)) revert ProjectNotActive(id);
        uint256 endsAt = project_.until + GRACE;
        if (block.timestamp < endsAt) revert ProjectNotOver(id, endsAt);
        emit ProjectEnded(id, project_.pot.empty());
    }

    // ------------------------------------------------------------------ governance

    /// @notice Approves a project until a time, also one that was suspended; only the timelock.
    function approve(bytes32 id, uint40 until) external onlyGovernor {
        Project storage project_ = _projects[id];
        if (project_.lead == address(0)) revert ProjectNotActive(id);
        (project_.until, project_.suspended) = (until, false);
        emit ProjectApproved(id, until);
    }

    /// @notice Stops a project: no new jobs, no grants, nothing of what it announced, and no further batch of the jobs
    /// that it paid for. Timelock or council.
    function suspend(bytes32 id) external {
        if (!_oversees(msg.sender)) revert NotCouncil(msg.sender);
        _projects[id].suspended = true;
        emit ProjectSuspended(id, msg.sender);
        JobId[] storage jobs = _jobs[id];
        for (uint256 i = 0; i < jobs.length; i++) _stop(jobs[i]);
    }

    /// @notice Sets who gets which part of the grants, in millionths, a quarter at most; only the timelock. Whoever is
    /// not named gets nothing any more.
    function setWeights(bytes32[] calldata ids, uint32[] calldata parts) external onlyGovernor {
        if (ids.length != parts.length || ids.length > MOST_WEIGHTED) revert WeightsInvalid();
        for (uint256 i = 0; i < _weighted.length; i++) _projects[_weighted[i]].weight = 0;
        uint256 sum = 0;
        for (uint256 i = 0; i < ids.length; i++) {
            Project storage project_ = _projects[ids[i]];
            bool fits = parts[i] != 0 && parts[i] <= MOST_WEIGHT && project_.weight == 0;
            if (!fits || project_.lead == address(0)) revert WeightsInvalid();
            project_.weight = parts[i];
            sum += parts[i];
        }
        if (sum > MILLION) revert WeightsInvalid();
        _weighted = ids;
        emit WeightsSet(ids, parts);
    }

    /// @notice Sets the highest price of steps that is paid for; only the timelock.
    function setHighestStepPrice(uint96 price) external onlyGovernor {
        _setHighestStepPrice(price);
    }

    // ------------------------------------------------------------------ views

    function project(bytes32 id) external view returns (Project memory) {
        return _projects[id];
    }

    /// @notice Whether a project is approved now, and not suspended.
    function isActive(bytes32 id) public view returns (bool) {
        Project storage project_ = _projects[id];
        return block.timestamp < project_.until && !project_.suspended;
    }

    function isMember(bytes32 id, address requester) external view returns (bool) {
        return _members[id][requester];
    }

    /// @notice The projects that get grants.
    function weighted() external view returns (bytes32[] memory) {
        return _weighted;
    }

    /// @notice What stands for a job; all zero if nothing was announced, and some time after the job's end.
    function sponsorship(JobId jobId) external view returns (Sponsorship memory) {
        return _sponsorships[jobId];
    }

    /// @notice Wei that a project's pot may pay now: a quarter of what it has and paid in the last seven days, less the
    /// latter.
    function allowanceOf(bytes32 id) public view returns (uint256) {
        Checkpoints.Trace208 storage paid = _paid[id];
        uint256 recent = paid.latest() - paid.upperLookupRecent(uint48(block.timestamp - PACE));
        uint256 most = (token.balanceOf(address(_projects[id].pot)) + recent) / PACE_PART;
        return most > recent ? most - recent : 0;
    }

    /// @inheritdoc IPots
    function potOf(bytes32 id) external view returns (address) {
        return address(_projects[id].pot);
    }

    /// @inheritdoc IFeeWaiver
    function waives(bytes32 id, address requester) external view returns (bool) {
        return isActive(id) && _members[id][requester];
    }

    // ------------------------------------------------------------------ internal

    function _requireSponsorable(IJobMarket.JobSpec calldata spec) private view {
        string memory field = SponsorRules.wrongField(spec, highestStepPrice, market.terms(spec.terms).expiryFloor);
        if (bytes(field).length != 0) revert JobNotSponsorable(field);
    }

    /// @dev Where all places are taken, those jobs leave of which nothing is left to stop.
    function _list(bytes32 id, JobId jobId) private {
        JobId[] storage jobs = _jobs[id];
        if (jobs.length == MOST_JOBS) {
            for (uint256 i = MOST_JOBS; i > 0; i--) {
                if (_isRunning(jobs[i - 1])) continue;
                delete _sponsorships[jobs[i - 1]];
                jobs[i - 1] = jobs[jobs.length - 1];
                jobs.pop();
            }
            if (jobs.length == MOST_JOBS) revert TooManySponsorships(id, MOST_JOBS);
        }
        jobs.push(jobId);
    }

    /// @dev Whether a batch of the job can still be begun with the pot's money.
    function _isRunning(JobId jobId) private view returns (bool) {
        Sponsorship storage one = _sponsorships[jobId];
        return (one.paid || one.waiting != 0) && block.timestamp < one.deadline && market.job(jobId).seed != 0;
    }

    function _stop(JobId jobId) private {
        if (!_isRunning(jobId)) return;
        Sponsorship storage one = _sponsorships[jobId];
        emit SponsorshipCancelled(one.project, jobId, msg.sender, one.waiting);
        one.waiting = 0;
        if (one.paid) _projects[one.project].pot.close(jobId);
    }

    function _setMember(bytes32 id, address requester, bool member) private {
        _members[id][requester] = member;
        emit MemberSet(id, requester, member);
    }

    function _setHighestStepPrice(uint96 price) private {
        highestStepPrice = price;
        emit HighestStepPriceSet(price);
    }
}
