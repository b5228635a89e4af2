// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Cast} from "./Cast.sol";
import {Results} from "./Results.sol";
import {IMarketTypes} from "../../../../contracts/interfaces/IMarketTypes.sol";
import {AllotmentId, JobId} from "../../../../contracts/types/Types.sol";

/// @dev What must be true of every account, kept from the rules alone; and the comparison with the contracts.
abstract contract Books is Cast {
    struct JobBook {
        JobId id;
        IMarketTypes.JobSpec spec;
        IMarketTypes.Terms terms;
        uint32 postedAt;
        uint32 postedIn;
        uint8 scope;
        uint8 batches;
        bool closed;
        uint256 paidIn;
        uint256 paid;
        uint256 refunded;
        uint256 reserved;
        /// Steps a second, and seconds; zero in version 1.
        uint256 replaySpeed;
        uint256 backupDelay;
        /// Whether only members of the pool may claim.
        bool pooled;
    }

    /// @dev What somebody put into a job. Payments stand in a row, in the order in which they came.
    struct PaymentBook {
        address payer;
        uint256 amount;
    }

    struct SlotBook {
        IMarketTypes.Assignment current;
        bytes32 vote;
        uint32 claimedAt;
        uint16 contests;
        /// Whether the watcher, and an honest co-worker, have challenged it.
        bool watched;
        bool accused;
        bool drawn;
        /// Whether another's commitment was copied: nobody can open it here.
        bool copied;
        /// Parts of a million with which this turn has the batch audited, until it reveals.
        uint32 rate;
        Results.Plan plan;
    }

    /// @dev Times are those at which something happened; zero: it has not.
    struct BatchBook {
        IMarketTypes.Batch head;
        uint256 worst;
        /// Since when somebody holds the batch, and how long others held it before and left no result; both without
        /// the seconds of the guardian's stop.
        uint32 heldSince;
        uint32 rested;
        uint32 firstCommitAt;
        uint32 lastCommitAt;
        /// Until when others have time for a slot that was left.
        uint32 leftUntil;
        /// Until when the slot of an audit was open when it was first claimed.
        uint32 auditUntil;
        /// Number of the block whose hash decides on an audit, and when that was asked for; zero: none does.
        uint32 seed;
        uint32 seedAt;
        /// Whether a slot stayed empty, and that seed was asked for afterwards.
        bool offered;
    }

    struct AllotmentBook {
        uint8 owner;
        uint8 operator;
        uint8 scope;
        bool revoked;
        uint64 units;
        uint64 reserved;
    }

    struct QuarantineBook {
        uint64 units;
        uint64 reward;
        uint32 releaseAt;
        uint8 owner;
        uint8 scope;
        bool ended;
        address beneficiary;
    }

    /// @dev The reward for a result that was refuted while something was open against it.
    /// @param number Number of the slash in quarantine.
    /// @param units Half of the bond.
    /// @param isContended Whether several have laid claim to it.
    struct RewardBook {
        uint64 number;
        uint64 units;
        bool isContended;
    }

    /// @dev What somebody had staked from a time on.
    struct StakeBook {
        uint32 since;
        uint64 units;
    }

    struct UnbondingBook {
        uint64 units;
        uint32 readyAt;
    }

    /// @dev What an episode came to: one number for each of these.
    enum Count {
        Calls,
        Succeeded,
        Settled,
        Refunded,
        Paid,
        Released,
        Expired,
        Refuted,
        Outvoted,
        Withheld,
        Undecided,
        Lonely,
        Reopened,
        AuditOpened,
        AuditMissed,
        Spared,
        DueUnderVoid,
        Closed,
        Emptied,
        GameStep,
        GameEmpty,
        GameTimeout,
        GameConceded,
        GameElsewhere,
        GameCancelled,
        GameWonByChallenger,
        GameWonByDefender,
        Burned,
        Restored,
        Voided,
        Unbonded,
        Stopped,
        Notified,
        DemandUnanswered,
        DemandElsewhere,
        DemandCancelled,
        DemandClosed,
        DemandShown,
        DemandFollowed,
        RewardShared,
        Prepaid,
        CopyRefused,
        TakenOver,
        HeldBack,
        HandedBack
    }

    /// @dev Tokens of an account, with what the market owes it.
    mapping(address account => uint256) internal tokens;
    /// @dev Coins of an account, with what the resolvers owe it.
    mapping(address account => uint256) internal coins;
    /// @dev What an account keeps in the market to post jobs from.
    mapping(address account => uint256) internal deposits;
    uint256 internal supply;
    uint256 internal fees;
    uint256 internal givenToMarket;
    uint256 internal givenToRegistry;
    /// @dev Coins in games.
    uint256[2] internal inGames;

    /// @dev The owners in the episode's one pool.
    bool[8] internal inPool;

    uint256[8] internal stakes;
    mapping(uint256 owner => StakeBook[]) internal pastStakes;
    uint256[8] internal allotted;
    uint256 internal unbonding;
    uint256 internal quarantined;
    mapping(uint256 owner => UnbondingBook[]) internal unbondings;
    mapping(uint256 owner => uint256[3]) internal caps;
    mapping(uint256 owner => uint256[3]) internal capUsed;
    mapping(uint256 id => AllotmentBook) internal allotments;
    uint256 internal lastAllotment;
    mapping(uint256 operator => mapping(uint256 scope => uint256)) internal allotmentOf;
    QuarantineBook[] internal quarantine;
    mapping(bytes32 result => RewardBook) internal rewards;

    uint256 internal jobCount;
    mapping(uint256 job => JobBook) internal jobs;
    mapping(uint256 job => PaymentBook[]) internal payments;
    mapping(uint256 job => mapping(address payer => uint256)) internal paidBack;
    mapping(uint256 job => mapping(uint256 batch => BatchBook)) internal batches;
    mapping(uint256 job => mapping(uint256 batch => mapping(uint256 slot => SlotBook))) internal slots;
    mapping(uint256 job => mapping(uint256 batch => mapping(uint256 owner => bool))) internal barred;
    /// @dev Whether a result of an allotment was refuted in a job, or ended while it was contested.
    mapping(uint256 job => mapping(uint256 allotment => bool)) internal heldForGood;

    /// @dev Fees that were taken off what an owner earned with provable jobs, by months of 30 days; from zero again
    /// with each refutation.
    mapping(uint256 owner => mapping(uint256 era => mapping(uint256 => uint256))) internal records;
    uint256[8] internal eras;

    IMarketTypes.Terms internal terms;
    uint32 internal termsNumber;
    address internal feeReceiver;
    /// @dev Since when a resolver gets no new work; zero: it does.
    uint256[3] internal closedSince;
    bool[3] internal isVoid;
    uint256[3] internal voidSince;
    uint256 internal stoppedSince;
    uint256 internal stoppedUntil;

    /// @dev Nobody does its best any more.
    bool internal finale;

    uint256[48] internal counts;

    /// @dev What the last call would have cost as a transaction of its own, at most.
    uint256 internal gasUsed;
    uint256 private constant TRANSACTION_GAS = 21_000;

    error Violated(string what);

    // ------------------------------------------------------------------ calls

    function _count(Count what) internal {
        counts[uint256(what)]++;
    }

    function _require(bool condition, string memory what) internal pure {
        if (!condition) revert Violated(what);
    }

    /// @dev A call by somebody to a contract.
    function _call(address sender, address target, uint256 value, bytes memory data) internal returns (bool success) {
        counts[uint256(Count.Calls)]++;
        vm.prank(sender);
        bytes memory result;
        uint256 gas = gasleft();
        (success, result) = target.call{value: value}(data);
        gasUsed = gas - gasleft() + TRANSACTION_GAS + 16 * data.length;
        if (success) counts[uint256(Count.Succeeded)]++;
        _traced(sender, data, success ? bytes("") : result);
    }

    /// @dev Where a run is looked at.
    function _traced(address sender, bytes memory data, bytes memory failure) internal virtual;

    // ------------------------------------------------------------------ beginnings

    function _openBooks() internal {
        (terms, termsNumber, feeReceiver) = (_firstTerms(), 1, FEES);
        supply = token.totalSupply();
        for (uint256 i = 0; i < everybody.length; i++) {
            tokens[everybody[i]] = token.balanceOf(everybody[i]);
            coins[everybody[i]] = everybody[i].balance;
        }
        for (uint256 i = 0; i < OWNERS; i++) _bookStake(i, STAKE);
        for (uint256 i = 0; i < OPERATORS; i++) {
            for (uint256 scope = 0; scope < SCOPES; scope++) {
                uint256 id = AllotmentId.unwrap(registry.allotmentOf(operators[i], _scope(scope)));
                _bookAllotment(id, i, scope, ALLOTTED);
                caps[_employerOf(i)][scope] = 2 * ALLOTTED;
            }
        }
    }

    function _bookAllotment(uint256 id, uint256 operator, uint256 scope, uint256 units) internal {
        uint256 owner = _employerOf(operator);
        allotments[id] = AllotmentBook(uint8(owner), uint8(operator), uint8(scope), false, uint64(units), 0);
        allotmentOf[operator][scope] = id;
        _bookAllotted(owner, scope, int256(units));
        if (id > lastAllotment) lastAllotment = id;
    }

    function _bookStake(uint256 owner, uint256 units) internal {
        stakes[owner] = units;
        pastStakes[owner].push(StakeBook(uint32(time), uint64(units)));
    }

    function _bookAllotted(uint256 owner, uint256 scope, int256 units) internal {
        allotted[owner] = uint256(int256(allotted[owner]) + units);
        capUsed[owner][scope] = uint256(int256(capUsed[owner][scope]) + units);
    }

    // ------------------------------------------------------------------ comparison

    /// @dev Property 10, and every balance to the wei.
    function _checkMoney() internal view {
        uint256 owed = fees;
        for (uint256 i = 0; i < jobCount; i++) {
            JobBook storage job = jobs[i];
            owed += job.paidIn - job.paid - job.refunded;
        }
        for (uint256 i = 0; i < everybody.length; i++) {
            address account = everybody[i];
            uint256 credit = market.credit(account);
            _require(market.prepaid(account) == deposits[account], "7: a balance moves by its owner alone");
            owed += credit + deposits[account];
            _require(token.balanceOf(account) + credit == tokens[account], "tokens of an account");
            uint256 won = resolvers[0].credit(account) + resolvers[1].credit(account);
            _require(account.balance + won == coins[account], "coins of an account");
        }
        _require(market.fees() == fees, "fees");
        _require(token.balanceOf(address(market)) == owed + givenToMarket, "10: the market holds what it owes");
        _require(token.totalSupply() == supply, "tokens that were burned");
        for (uint256 i = 0; i < 2; i++) {
            uint256 credits = 0;
            for (uint256 j = 0; j < everybody.length; j++) credits += resolvers[i].credit(everybody[j]);
            _require(address(resolvers[i]).balance == inGames[i] + credits, "10: a game holds what it owes");
        }
        _checkStake();
        for (uint256 i = 0; i < OWNERS; i++) {
            uint256 month = time / 30 days;
            uint256 sum = 0;
            for (uint256 k = 0; k < 3; k++) sum += records[i][eras[i]][month - k];
            uint256 told = market.record(owners[i]);
            // Each payment may be a wei off.
            _require(told <= sum + 10_000 && told + 10_000 >= sum, "5: an owner's record");
        }
    }

    function _checkStake() private view {
        uint256 total = 0;
        for (uint256 i = 0; i < OWNERS; i++) {
            total += stakes[i];
            _require(registry.account(owners[i]).stake == stakes[i], "stake of an owner");
            _require(registry.account(owners[i]).allotted == allotted[i], "allotted stake of an owner");
            for (uint256 scope = 0; scope < SCOPES; scope++) {
                (uint256 cap, uint256 used) = registry.marketCap(owners[i], _scope(scope));
                _require(cap == caps[i][scope] && used == capUsed[i][scope], "14: stake of a scope");
            }
        }
        _require(registry.totalStake() == total, "sum of stake");
        _require(registry.liabilities() == (total + unbonding + quarantined) * UNIT, "what the registry owes");
        _require(
            token.balanceOf(address(registry)) == (total + unbonding + quarantined) * UNIT + givenToRegistry,
            "10: the registry holds what it owes"
        );
        for (uint256 id = 1; id <= lastAllotment; id++) {
            AllotmentBook memory book = allotments[id];
            uint256 reserved = registry.allotment(AllotmentId.wrap(uint32(id))).reserved;
            uint256 units = registry.allotment(AllotmentId.wrap(uint32(id))).units;
            _require(reserved == book.reserved, "reserved stake of an allotment");
            _require(units == (book.revoked ? 0 : book.units), "units of an allotment");
        }
    }
}
