// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IConunToken} from "../interfaces/IConunToken.sol";
import {IFeeWaiver} from "../interfaces/IFeeWaiver.sol";
import {IPots} from "../interfaces/IPots.sol";
import {MILLION} from "../types/Types.sol";

/// @title Where protocol fees go
/// @notice Receives the market's fees and shares them: 40 % for those who work and stake, 20 % for research, the rest
/// for the treasury. As the one who is owed the fees, it says which projects' money pays none.
contract FeeSplitter is IFeeWaiver, IPots {
    /// @notice Millionths for those who work and stake. No vote can change it: rewards could not be paid with less.
    uint256 public constant REWARDS_SHARE = 400_000;
    uint256 private constant LEAST_RESEARCH = 100_000;
    uint256 private constant MOST_RESEARCH = 400_000;

    IConunToken public immutable token;
    /// @notice The timelock.
    address public immutable governor;
    address public immutable treasury;
    address private immutable _DEPLOYER;

    /// @notice The fund that says which projects are exempt; zero until `connect`.
    IFeeWaiver public research;
    /// @notice Millionths for research.
    uint32 public researchShare = 200_000;
    /// @notice Who pays rewards; zero until `connect`.
    address public rewards;

    event Connected(address indexed research, address indexed rewards);
    event FeesSplit(uint256 research, uint256 treasury, uint256 rewards);
    event ResearchShareSet(uint32 parts);

    error AlreadyConnected();
    error NotConnected();
    error NotDeployer(address caller);
    error NotGovernor(address caller);
    error ShareOutOfBounds(uint256 parts, uint256 least, uint256 most);

    constructor(IConunToken token_, address governor_, address treasury_) {
        token = token_;
        governor = governor_;
        treasury = treasury_;
        _DEPLOYER = msg.sender;
    }

    /// @notice Names who receives the two other parts; only the deployer, once. The market needs this contract's
    /// address when it is deployed, and both of them need the market's.
    function connect(IFeeWaiver research_, address rewards_) external {
        if (msg.sender != _DEPLOYER) revert NotDeployer(msg.sender);
        if (rewards != address(0)) revert AlreadyConnected();
        if (address(research_) == address(0) || rewards_ == address(0)) revert NotConnected();
        research = research_;
        rewards = rewards_;
        emit Connected(address(research_), rewards_);
    }

    /// @notice Shares all CON that is here; anyone may call.
    function split() external {
        if (rewards == address(0)) revert NotConnected();
        uint256 amount = token.balanceOf(address(this));
        if (amount == 0) return;
        uint256 forRewards = (amount * REWARDS_SHARE) / MILLION;
        uint256 forResearch = (amount * researchShare) / MILLION;
        uint256 forTreasury = amount - forRewards - forResearch;
        emit FeesSplit(forResearch, forTreasury, forRewards);
        token.transfer(address(research), forResearch);
        token.transfer(treasury, forTreasury);
        token.transfer(rewards, forRewards);
    }

    /// @notice Sets the part for research in millionths, a tenth to two fifths; the treasury gets the rest. Only the
    /// timelock.
    function setResearchShare(uint32 parts) external {
        if (msg.sender != governor) revert NotGovernor(msg.sender);
        if (parts < LEAST_RESEARCH || parts > MOST_RESEARCH) {
            revert ShareOutOfBounds(parts, LEAST_RESEARCH, MOST_RESEARCH);
        }
        researchShare = parts;
        emit ResearchShareSet(parts);
    }

    /// @inheritdoc IFeeWaiver
    function waives(bytes32 project, address requester) external view returns (bool) {
        return address(research) != address(0) && research.waives(project, requester);
    }

    /// @inheritdoc IPots
    function potOf(bytes32 project) external view returns (address) {
        return address(research) == address(0) ? address(0) : IPots(address(research)).potOf(project);
    }
}
