// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IBallots} from "../governance/IBallots.sol";
import {IListing} from "../interfaces/IListing.sol";
import {IPriceFeed} from "../interfaces/IPriceFeed.sol";
import {ISaleVotes} from "../interfaces/ISaleVotes.sol";
import {Brackets} from "../libraries/Brackets.sol";
import {Prices} from "../libraries/Prices.sol";
import {NO_VOTER} from "../types/Types.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {SignatureChecker} from "@openzeppelin/contracts/utils/cryptography/SignatureChecker.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title The sale of CON
/// @notice Two rounds under one soft cap: in the first each region has a part of its own, in the second all that is
/// left is open to every region. If the soft cap is missed everybody gets back what it paid, in what it paid; if it is
/// reached, votes at once, and CON after listing and lock. Until then nothing leaves. Nobody has to finalise anything:
/// where the sale stands follows from time and sums. Of the asset zero, the chain's own coin, amounts are in wei;
/// dollars have 18 decimals.
contract TokenSale is IListing, ISaleVotes, EIP712, ReentrancyGuardTransient {
    using Brackets for Brackets.Scale;
    using Prices for Prices.Source;
    using SafeERC20 for IERC20;

    enum Status {
        Upcoming,
        Open,
        Succeeded,
        Failed
    }

    /// @notice What a buyer was permitted, signed by the sale's signer after its checks.
    /// @param region Number of the buyer's region.
    /// @param limitUsd Dollars that the buyer may spend in all.
    /// @param until When the permit ends.
    /// @param nonce A purchase with a higher one ends those before, as `revokePermits` does.
    /// @param terms Digest of the terms of sale that the buyer agreed to.
    struct Permit {
        address buyer;
        uint8 region;
        uint128 limitUsd;
        uint40 until;
        uint56 nonce;
        bytes32 terms;
    }

    /// @param con Wei of CON that were bought and not yet claimed.
    /// @param usd Dollars that they cost.
    /// @param nonce The least that a permit has to have; zero once the CON is claimed.
    /// @param region Of the last permit.
    struct Purchase {
        uint96 con;
        uint96 usd;
        uint56 nonce;
        uint8 region;
    }

    /// @notice An asset that is taken in payment.
    struct Asset {
        address asset;
        Prices.Source source;
    }

    /// @param secondRound When what is left is open to all regions.
    /// @param lock Seconds from the listing until what was bought can be had; two years at most.
    /// @param longestWait Seconds from the end in which CON is listed.
    /// @param softCap Dollars without which the sale failed.
    /// @param hardCap Dollars that are taken at most.
    /// @param tokens Wei of CON for sale.
    /// @param sequencer Says whether a rollup's sequencer is up; zero: there is none, or no feed for it.
    /// @param terms Digest of the terms of sale.
    struct Plan {
        uint40 opens;
        uint40 secondRound;
        uint40 closes;
        uint32 lock;
        uint32 longestWait;
        uint128 softCap;
        uint128 hardCap;
        uint96 tokens;
        IPriceFeed sequencer;
        bytes32 terms;
        Brackets.Scale prices;
    }

    struct Sums {
        uint96 con;
        uint96 usd;
        uint40 listing;
        bool unsoldReleased;
    }

    bytes32 private constant PERMIT_TYPEHASH = keccak256(
        "Permit(address buyer,uint8 region,uint128 limitUsd,uint40 until,uint56 nonce,bytes32 terms)"
    );
    uint256 private constant LONGEST_WAIT = 365 days;
    uint256 private constant LONGEST_SALE = 365 days;
    uint256 private constant LONGEST_LOCK = 730 days;
    uint256 private constant NOT_LISTED = type(uint40).max;
    /// @dev Marks `con` of a purchase that is claimed; its `nonce` then is the second of the claim. So past votes are
    /// known without a word more for each buyer.
    uint96 private constant CLAIMED = 1 << 95;

    IERC20 public immutable token;
    address public immutable treasury;
    /// @notice Receives what was not sold.
    address public immutable research;
    /// @notice The timelock.
    address public immutable governor;

    /// @notice Whose signature permits a purchase.
    address public signer;
    /// @notice The sale that follows this one, if it failed: vaults and votes count from that.
    TokenSale public successor;
    uint40 private _followedAt;
    /// @dev When what was not sold left.
    uint40 private _releasedAt;
    Plan private _plan;
    Sums private _sums;
    address[] private _assets;
    mapping(address asset => Prices.Source) private _sources;
    /// @dev CON of each region in the first round, and what was sold of it then.
    uint96[] private _allocations;
    mapping(uint256 region => uint256) private _soldTo;
    mapping(address buyer => Purchase) private _purchases;
    mapping(address buyer => mapping(address asset => uint256)) private _paid;

    event Bought(address indexed buyer, uint8 indexed region, address asset, uint256 paid, uint256 usd, uint256 con);
    event Refunded(address indexed buyer, address indexed asset, address to, uint256 amount);
    event Claimed(address indexed buyer, address to, uint256 con);
    event Collected(address indexed asset, uint256 amount);
    event UnsoldReleased(address to, uint256 con);
    event ListingSet(uint256 time);
    event SignerSet(address signer);
    event PermitsRevoked(address indexed buyer, uint256 leastNonce);
    event SuccessorSet(address successor);

    error SaleNotOpen(Status status);
    error SaleNotOver(Status status);
    error PermitInvalid(address buyer);
    error LimitReached(address buyer, uint256 limitUsd);
    error RegionSoldOut(uint8 region, uint256 left);
    error PriceMoved(uint256 con, uint256 minCon);
    error AssetUnknown(address asset);
    error NothingLeft(address buyer);
    error NotAvailableBefore(uint256 time);
    error NotGovernor(address caller);
    error ListingInvalid(uint256 least, uint256 most);
    error PlanInvalid(string field);
    error SaleNotFunded(uint256 held, uint256 needed);
    error NotSigner(address caller);
    error SuccessorInvalid(address successor);
    error VoteAhead(address buyer);

    constructor(
        IERC20 token_,
        address treasury_,
        address research_,
        address governor_,
        address signer_,
        Plan memory plan_,
        uint96[] memory parts,
        Asset[] memory assets_
    ) EIP712("CONUN sale", "1") {
        (token, treasury, research, governor) = (token_, treasury_, research_, governor_);
        _checkPlan(plan_, parts);
        _plan = plan_;
        _allocations = parts;
        if (assets_.length == 0) revert PlanInvalid("assets");
        for (uint256 i = 0; i < assets_.length; i++) {
            Asset memory one = assets_[i];
            if (address(one.source.feed) == address(0) || one.source.longestAge == 0) revert PlanInvalid("feed");
            if (one.source.least == 0 || one.source.most < one.source.least) revert PlanInvalid("bounds");
            if (one.source.feedDecimals != one.source.feed.decimals()) revert PlanInvalid("feedDecimals");
            _sources[one.asset] = one.source;
            _assets.push(one.asset);
        }
        _setSigner(signer_);
        IVotes(address(token_)).delegate(NO_VOTER);
    }

    // ------------------------------------------------------------------ buyers

    /// @notice Buys CON with an amount of an asset; the sender must have approved it, or sends it along. Near a cap
    /// less is taken, and the rest stays with the buyer.
    /// @param minCon The least CON for the whole amount; where less is taken, for that part of it.
    function buy(
        Permit calldata permit,
        bytes calldata signature,
        address asset,
        uint256 amount,
        uint256 minCon
    ) external payable nonReentrant returns (uint256 con) {
        _checkPermit(permit, signature);
        // Nothing leaves while the sale is open: what the first buyer finds is there for all.
        if (_sums.con == 0) _checkFunds();
        if (asset == address(0)) amount = msg.value;
        else if (msg.value != 0) revert AssetUnknown(address(0));
        uint256 usd;
        uint256 taken;
        (con, usd, taken) = _quote(permit.buyer, permit.region, permit.limitUsd, asset, amount);
        if (asset != address(0)) {
            uint256 received = _pull(asset, taken);
            // Some coins keep a part of what is sent.
            if (received != taken) {
                (con, usd, taken) = _quote(permit.buyer, permit.region, permit.limitUsd, asset, received);
                taken = received;
            }
        }
        if (con * amount < minCon * taken) revert PriceMoved(con, minCon);
        _book(permit, asset, taken, usd, con);
        if (asset == address(0) && taken < amount) Address.sendValue(payable(msg.sender), amount - taken);
    }

    /// @notice Pays a buyer of a failed sale back what it paid in an asset; only the buyer, to wherever it says.
    function refund(address asset, address to) external {
        if (status() != Status.Failed) revert SaleNotOver(status());
        uint256 amount = _paid[msg.sender][asset];
        if (amount == 0) revert NothingLeft(msg.sender);
        _paid[msg.sender][asset] = 0;
        emit Refunded(msg.sender, asset, to, amount);
        _send(asset, to, amount);
    }

    /// @notice Sends a buyer its CON, once listing and lock are over; anyone may call. CON that is held votes only
    /// if it is delegated: while a vote is about to open, nobody takes the votes of a buyer who has not done that.
    function claim(address buyer) external {
        if (msg.sender != buyer && IVotes(address(token)).delegates(buyer) == address(0) && _isVoteAhead()) {
            revert VoteAhead(buyer);
        }
        _claim(buyer, buyer);
    }

    /// @notice As `claim` for the sender, to another address.
    function claimTo(address to) external {
        _claim(msg.sender, to);
    }

    // ------------------------------------------------------------------ anyone

    /// @notice Sends what was raised in an asset to the treasury; anyone may call, if the sale succeeded.
    function collect(address asset) external {
        if (status() != Status.Succeeded) revert SaleNotOver(status());
        uint256 amount = asset == address(0) ? address(this).balance : IERC20(asset).balanceOf(address(this));
        if (asset == address(token)) revert AssetUnknown(asset);
        emit Collected(asset, amount);
        _send(asset, treasury, amount);
    }

    /// @notice Sends what was not sold to research; anyone may call, once. After a failed sale all goes to the
    /// treasury: another one may follow.
    function releaseUnsold() external {
        Status now_ = status();
        if (now_ != Status.Succeeded && now_ != Status.Failed) revert SaleNotOver(now_);
        if (_sums.unsoldReleased) revert NothingLeft(address(this));
        _sums.unsoldReleased = true;
        _releasedAt = uint40(block.timestamp);
        bool failed = now_ == Status.Failed;
        address to = failed ? treasury : research;
        uint256 con = failed ? token.balanceOf(address(this)) : _plan.tokens - _sums.con;
        emit UnsoldReleased(to, con);
        token.safeTransfer(to, con);
        // What is left is the buyers', and is among the CON that may vote.
        if (!failed) IVotes(address(token)).delegate(address(0));
    }

    // ------------------------------------------------------------------ the signer

    /// @notice Ends all permits of a buyer with a nonce below this one; only the signer, until the sale is over. What
    /// was bought stays the buyer's.
    function revokePermits(address buyer, uint56 leastNonce) external {
        if (msg.sender != signer) revert NotSigner(msg.sender);
        if (block.timestamp >= _plan.closes) revert SaleNotOpen(status());
        Purchase storage purchase = _purchases[buyer];
        if (leastNonce > purchase.nonce) purchase.nonce = leastNonce;
        emit PermitsRevoked(buyer, purchase.nonce);
    }

    // ------------------------------------------------------------------ governance

    /// @notice Says when CON is listed, once, before it is; only the timelock. If it never does, that is the end of the
    /// time for it. It does not hold for a sale that fails.
    function setListing(uint40 time) external {
        if (msg.sender != governor) revert NotGovernor(msg.sender);
        if (status() == Status.Failed) revert SaleNotOver(Status.Failed);
        uint256 least = Math.max(_plan.closes, block.timestamp);
        uint256 most = _lastListing();
        if (_sums.listing != 0 || time < least || time > most) revert ListingInvalid(least, most);
        _sums.listing = time;
        emit ListingSet(time);
    }

    /// @notice Names the sale that follows this one, which failed; only the timelock. It can name another until that
    /// one opens. Should it fail too, it gets a successor of its own.
    function setSuccessor(TokenSale next) external {
        if (msg.sender != governor) revert NotGovernor(msg.sender);
        if (status() != Status.Failed) revert SaleNotOver(status());
        bool isFree = address(successor) == address(0) || successor.status() == Status.Upcoming;
        bool fits =
            address(next.token()) == address(token) && next.governor() == governor && next.status() != Status.Failed;
        if (!isFree || !fits) revert SuccessorInvalid(address(next));
        (successor, _followedAt) = (next, uint40(block.timestamp));
        emit SuccessorSet(address(next));
    }

    /// @notice Changes whose signature permits purchases; only the timelock.
    function setSigner(address signer_) external {
        if (msg.sender != governor) revert NotGovernor(msg.sender);
        _setSigner(signer_);
    }

    // ------------------------------------------------------------------ views

    /// @notice Where the sale stands.
    function status() public view returns (Status) {
        if (block.timestamp < _plan.opens) return Status.Upcoming;
        if (block.timestamp < _plan.closes) return Status.Open;
        return _sums.usd >= _plan.softCap ? Status.Succeeded : Status.Failed;
    }

    /// @inheritdoc IListing
    function listing() public view returns (uint256) {
        if (status() != Status.Failed) return _ownListing();
        return address(successor) == address(0) ? NOT_LISTED : Math.max(successor.listing(), _followedAt);
    }

    /// @inheritdoc ISaleVotes
    function hasVotersAt(uint256 time) external view returns (bool) {
        return _isFollowedAt(time) ? successor.hasVotersAt(time) : _hadSucceededAt(time);
    }

    /// @inheritdoc ISaleVotes
    function votesAt(address buyer, uint256 time) external view returns (uint256) {
        if (_isFollowedAt(time)) return successor.votesAt(buyer, time);
        Purchase memory purchase = _purchases[buyer];
        bool isClaimed = purchase.con >= CLAIMED && time >= purchase.nonce;
        return _hadSucceededAt(time) && !isClaimed ? purchase.con % CLAIMED : 0;
    }

    /// @inheritdoc ISaleVotes
    function hiddenVotesAt(uint256 time) external view returns (uint256) {
        if (_isFollowedAt(time)) return successor.hiddenVotesAt(time);
        bool isReleased = _sums.unsoldReleased && time >= _releasedAt;
        return _hadSucceededAt(time) && !isReleased ? _sums.con : 0;
    }

    /// @notice What a buyer of a region would get for an amount now, and how much of it would be taken.
    function quote(
        address buyer,
        uint8 region,
        uint256 limitUsd,
        address asset,
        uint256 amount
    ) external view returns (uint256 con, uint256 usd, uint256 taken) {
        return _quote(buyer, region, limitUsd, asset, amount);
    }

    function plan() external view returns (Plan memory) {
        return _plan;
    }

    function sums() external view returns (Sums memory) {
        return _sums;
    }

    function purchaseOf(address buyer) external view returns (Purchase memory) {
        Purchase memory purchase = _purchases[buyer];
        if (purchase.con >= CLAIMED) (purchase.con, purchase.nonce) = (0, 0);
        return purchase;
    }

    function paidBy(address buyer, address asset) external view returns (uint256) {
        return _paid[buyer][asset];
    }

    function assets() external view returns (address[] memory) {
        return _assets;
    }

    function sourceOf(address asset) external view returns (Prices.Source memory) {
        return _sources[asset];
    }

    /// @notice CON of each region in the first round.
    function allocations() external view returns (uint96[] memory) {
        return _allocations;
    }

    /// @notice CON that a region can still buy now.
    function leftFor(uint8 region) public view returns (uint256 left) {
        left = _plan.tokens - _sums.con;
        if (region >= _allocations.length) return 0;
        if (block.timestamp < _plan.secondRound) left = Math.min(left, _allocations[region] - _soldTo[region]);
    }

    // ------------------------------------------------------------------ internal

    function _checkPlan(Plan memory plan_, uint96[] memory parts) private view {
        if (plan_.opens < block.timestamp) revert PlanInvalid("opens");
        if (plan_.secondRound < plan_.opens) revert PlanInvalid("secondRound");
        if (plan_.closes <= plan_.secondRound) revert PlanInvalid("closes");
        if (plan_.closes - plan_.opens > LONGEST_SALE) revert PlanInvalid("closes");
        if (plan_.lock > LONGEST_LOCK) revert PlanInvalid("lock");
        if (plan_.tokens >= CLAIMED) revert PlanInvalid("tokens");
        if (plan_.longestWait > LONGEST_WAIT) revert PlanInvalid("longestWait");
        if (plan_.softCap == 0 || plan_.softCap > plan_.hardCap) revert PlanInvalid("softCap");
        if (plan_.hardCap > type(uint96).max) revert PlanInvalid("hardCap");
        if (!plan_.prices.isValid()) revert PlanInvalid("prices");
        uint256 sum = 0;
        for (uint256 i = 0; i < parts.length; i++) sum += parts[i];
        if (sum == 0 || sum > plan_.tokens) revert PlanInvalid("allocations");
        // At the lowest price all tokens still reach the soft cap.
        if ((uint256(plan_.tokens) * plan_.prices.third) / 1e18 < plan_.softCap) revert PlanInvalid("tokens");
    }

    function _checkPermit(Permit calldata permit, bytes calldata signature) private view {
        if (status() != Status.Open) revert SaleNotOpen(status());
        bytes32 digest = _hashTypedDataV4(keccak256(abi.encode(PERMIT_TYPEHASH, permit)));
        bool holds =
            permit.buyer == msg.sender &&
                block.timestamp <= permit.until &&
                permit.nonce >= _purchases[msg.sender].nonce &&
                permit.terms == _plan.terms &&
                SignatureChecker.isValidSignatureNow(signer, digest, signature);
        if (!holds) revert PermitInvalid(permit.buyer);
    }

    function _checkFunds() private view {
        uint256 held = token.balanceOf(address(this));
        if (held < _plan.tokens) revert SaleNotFunded(held, _plan.tokens);
    }

    /// @dev As much of the amount as limit and caps allow.
    function _quote(
        address buyer,
        uint8 region,
        uint256 limitUsd,
        address asset,
        uint256 amount
    ) private view returns (uint256 con, uint256 usd, uint256 taken) {
        if (address(_sources[asset].feed) == address(0)) revert AssetUnknown(asset);
        uint256 before = _purchases[buyer].usd;
        if (before >= limitUsd) revert LimitReached(buyer, limitUsd);
        uint256 left = leftFor(region);
        uint256 room = Math.min(limitUsd - before, _plan.hardCap - _sums.usd);
        if (left == 0 || room == 0) revert RegionSoldOut(region, left);
        uint256 worth = _sources[asset].valueOf(amount, _plan.sequencer);
        Brackets.Scale memory prices = _plan.prices;
        usd = Math.min(worth, room);
        con = prices.conFor(before, usd);
        if (con > left) {
            con = left;
            usd = Math.min(usd, prices.usdFor(before, con));
        }
        taken = usd == worth ? amount : Math.mulDiv(amount, usd, worth, Math.Rounding.Ceil);
    }

    function _pull(address asset, uint256 amount) private returns (uint256) {
        uint256 before = IERC20(asset).balanceOf(address(this));
        IERC20(asset).safeTransferFrom(msg.sender, address(this), amount);
        return IERC20(asset).balanceOf(address(this)) - before;
    }

    function _book(Permit calldata permit, address asset, uint256 taken, uint256 usd, uint256 con) private {
        if (con == 0) revert NothingLeft(permit.buyer);
        Purchase memory purchase = _purchases[permit.buyer];
        purchase.con += uint96(con);
        purchase.usd += uint96(usd);
        (purchase.nonce, purchase.region) = (permit.nonce, permit.region);
        _purchases[permit.buyer] = purchase;
        _paid[permit.buyer][asset] += taken;
        _sums.con += uint96(con);
        _sums.usd += uint96(usd);
        if (block.timestamp < _plan.secondRound) _soldTo[permit.region] += con;
        emit Bought(permit.buyer, permit.region, asset, taken, usd, con);
    }

    function _claim(address buyer, address to) private {
        if (status() != Status.Succeeded) revert SaleNotOver(status());
        uint256 time = _ownListing() + _plan.lock;
        if (block.timestamp < time) revert NotAvailableBefore(time);
        Purchase storage purchase = _purchases[buyer];
        uint96 con = purchase.con;
        if (con == 0 || con >= CLAIMED) revert NothingLeft(buyer);
        (purchase.con, purchase.nonce) = (con + CLAIMED, uint56(block.timestamp));
        emit Claimed(buyer, to, con);
        token.safeTransfer(to, con);
    }

    function _send(address asset, address to, uint256 amount) private {
        if (asset == address(0)) Address.sendValue(payable(to), amount);
        else IERC20(asset).safeTransfer(to, amount);
    }

    function _setSigner(address signer_) private {
        signer = signer_;
        emit SignerSet(signer_);
    }

    /// @dev Whoever governs a sale need not be a timelock that knows of votes.
    function _isVoteAhead() private view returns (bool) {
        // solhint-disable-next-line avoid-low-level-calls
        (bool answered, bytes memory answer) = governor.staticcall(abi.encodeCall(IBallots.isVoteAhead, ()));
        return answered && answer.length != 0 && abi.decode(answer, (bool));
    }

    function _isFollowedAt(uint256 time) private view returns (bool) {
        return address(successor) != address(0) && time >= _followedAt;
    }

    function _hadSucceededAt(uint256 time) private view returns (bool) {
        return time >= _plan.closes && status() == Status.Succeeded;
    }

    function _ownListing() private view returns (uint256) {
        uint256 set = _sums.listing;
        return set == 0 ? _lastListing() : set;
    }

    function _lastListing() private view returns (uint256) {
        return uint256(_plan.closes) + _plan.longestWait;
    }
}
