// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Bisection} from "./Bisection.sol";
import {ClockWord, Clocks} from "./Clocks.sol";
import {Demands} from "./Demands.sol";
import {Openings} from "./Openings.sol";
import {IDemands} from "../interfaces/IDemands.sol";
import {IDisputeGame} from "../interfaces/IDisputeGame.sol";
import {IJobMarket} from "../interfaces/IJobMarket.sol";
import {IMarketTypes} from "../interfaces/IMarketTypes.sol";
import {IStateMachine} from "../interfaces/IStateMachine.sol";
import {Ids} from "../libraries/Ids.sol";
import {LowLevel} from "../libraries/LowLevel.sol";
import {ResultTree} from "../libraries/ResultTree.sol";
import {Tags} from "../libraries/Tags.sol";
import {AllotmentId, DemandId, GameId, JobId, ResultRoot} from "../types/Types.sol";

/// @title The judge of provable results, with the gas that moves take on its chain
/// @dev Immutable and without administration. Two words of storage a game, one of which serves game after game;
/// everything else is brought along and hashed.
contract MeasuredDisputeGame is Demands {
    using Bisection for Pick;

    /// @dev A game while a call works on it.
    struct Play {
        GameId id;
        ClockWord clock;
    }

    /// @dev A `ClockWord` each.
    mapping(GameId => uint256 word) private _clocks;
    /// @dev Of games that were opened while another one had the shared word.
    mapping(GameId => bytes32) private _segments;
    /// @dev The word that games have one after the other, and the last one that took it: a new word costs several times
    /// as much as a changed one. Neither is ever zero.
    bytes32 private _sharedSegment = bytes32(uint256(1));
    GameId private _sharer = GameId.wrap(bytes32(uint256(1)));

    constructor(
        IJobMarket market_,
        IStateMachine machine_,
        Parameters memory values,
        GasParameters memory gas
    ) Demands(market_, machine_, values, gas) {}

    // ------------------------------------------------------------------ first moves

    /// @inheritdoc IDisputeGame
    function challenge(
        IJobMarket.JobSpec calldata spec,
        uint64 batch,
        uint8 slot,
        uint8 turn,
        uint64 position,
        address challenger
    ) external payable returns (GameId id) {
        // Refuses what is no revealed result of this job, batch and turn.
        _contest(spec, batch, slot, turn);
        return _begin(Game(Ids.jobOf(spec, address(MARKET)), batch, slot, turn, position, challenger), spec, msg.value);
    }

    /// @inheritdoc IDisputeGame
    function challengeMany(
        IJobMarket.JobSpec calldata spec,
        Target[] calldata targets,
        address challenger
    ) external payable returns (uint256 opened) {
        JobId jobId = Ids.jobOf(spec, address(MARKET));
        uint256 unused = msg.value;
        for (uint256 i = 0; i < targets.length; i++) {
            Target calldata target = targets[i];
            Game memory game = Game(jobId, target.batch, target.slot, target.turn, target.position, challenger);
            if (_clocks[_idOf(game)] != 0 || !_tryContest(spec, game.batch, game.slot, game.turn)) continue;
            uint256 bond = msg.value / targets.length;
            _begin(game, spec, bond);
            unused -= bond;
            opened++;
        }
        if (opened == 0) revert NothingToChallenge();
        _award(msg.sender, unused);
    }

    /// @inheritdoc IDemands
    function challengeAfter(
        Demand calldata shown,
        IJobMarket.JobSpec calldata spec,
        uint64 position,
        address challenger
    ) external payable returns (GameId id) {
        (DemandId previous, ) = _follow(shown, spec);
        id = _begin(Game(shown.jobId, shown.batch, shown.slot, shown.turn, position, challenger), spec, msg.value);
        emit DemandFollowed(previous, id);
    }

    /// @inheritdoc IDisputeGame
    function open(
        Game calldata game,
        IJobMarket.JobSpec calldata spec,
        Opening calldata opening,
        address mover,
        bytes calldata signature
    ) external payable {
        uint256 begun = gasleft();
        if (msg.value != 0) revert BondTooLarge(msg.value);
        Play memory play;
        _load(play, game, Clocks.CHALLENGED);
        _requireSpec(spec, game.jobId);
        // Hashing an opening costs something: only where somebody signed it. Who pays is signed with it: whoever wins
        // is paid, so a copied move would take what the game's moves are paid from.
        bytes32 signed = mover == msg.sender ? bytes32(0) : keccak256(abi.encode(opening, msg.sender));
        _requireConsent(play.id, 0, 0, OPEN, signed, mover, signature);
        (IMarketTypes.Assignment memory current, bytes32 root) = _assignment(game.jobId, game.batch, game.slot);
        if (!_stands(current, game.turn)) revert GameStateWrong(play.id, GameState.Over);
        _requireDefender(play.id, current.allotmentId, mover);
        Openings.checkLeaf(
            spec,
            game.batch,
            game.position,
            opening.leaf,
            opening.path,
            ResultRoot.wrap(root),
            current.steps
        );
        bool divided = opening.midpoints.length != 0;
        play.clock = play.clock.moved(play.id, divided ? Clocks.PICKING : Clocks.DIVIDING);
        if (game.position >= Openings.tasks(spec, game.batch)) {
            ResultTree.Leaf memory nothing;
            emit PositionOpened(play.id, mover, msg.sender, nothing, opening.path, 0, 0, 0);
            _endForDefender(play, game, spec, msg.sender, Ending.Empty);
            return;
        }
        play.clock = play.clock.withTime(GAME_FLOOR + _enqueue(current.allotmentId, LATER_REPLAYS * _replay(spec)));
        bytes32 first = Openings.checkTrace(MACHINE, spec, opening);
        emit PositionOpened(play.id, mover, msg.sender, opening.leaf, opening.path, first, opening.end, 0);
        bytes32 midpoints = divided ? Bisection.post(play.id, 0, opening.midpoints, opening.end) : bytes32(0);
        _placeSegment(play);
        _saveSegment(play, _hashOf(first, opening.end, midpoints, mover, msg.sender));
        _saveAndPay(play, _gasOf(begun, OPEN_GAS));
    }

    // ------------------------------------------------------------------ rounds

    /// @inheritdoc IDisputeGame
    function divide(
        Game calldata game,
        Segment calldata segment,
        bytes32[] calldata midpoints,
        address mover,
        bytes calldata signature
    ) external {
        uint256 begun = gasleft();
        Play memory play;
        _load(play, game, Clocks.DIVIDING);
        bytes32 hash = _requireSegment(play, segment);
        uint8 round = play.clock.round();
        bytes32 root = Bisection.post(play.id, round, midpoints, segment.end);
        if (mover != segment.defender) _requireDefender(play.id, _allotment(game), mover);
        _requireConsent(play.id, hash, round, DIVIDE, root, mover, signature);
        play.clock = play.clock.moved(play.id, Clocks.PICKING);
        _saveSegment(play, LowLevel.hashSegment(segment, root));
        if (round != 0 && round <= PAID_DIVISIONS) play.clock = play.clock.withDivision(_gasOf(begun, DIVIDE_GAS));
        if (round == PAID_DIVISIONS) _saveAndPay(play, play.clock.divisionsGas());
        else _saveClock(play);
    }

    /// @inheritdoc IDisputeGame
    function pick(
        Game calldata game,
        Segment calldata segment,
        Pick calldata choice,
        bytes calldata signature
    ) external {
        Play memory play;
        _load(play, game, Clocks.PICKING);
        _pick(play, game, segment, choice, signature);
        _saveSegment(play, _hashOf(choice.before, choice.end, 0, segment.defender, segment.payer));
        _saveClock(play);
    }

    /// @inheritdoc IDisputeGame
    function pickAndProve(
        Game calldata game,
        IJobMarket.JobSpec calldata spec,
        Segment calldata segment,
        Pick calldata choice,
        bytes calldata tape,
        bytes calldata signature
    ) external {
        Play memory play;
        _load(play, game, Clocks.PICKING);
        _requireSpec(spec, game.jobId);
        _pick(play, game, segment, choice, signature);
        if (play.clock.state() != Clocks.PROVING) revert NotLastRound(play.id, play.clock.round());
        // A pick whose step is right would lose at once: nobody means that.
        if (MACHINE.step(spec.programId, choice.before, tape) == choice.end) revert StepUndecided(play.id);
        _endForChallenger(play, game, spec, Ending.Step);
    }

    /// @inheritdoc IDisputeGame
    function prove(
        Game calldata game,
        IJobMarket.JobSpec calldata spec,
        Segment calldata segment,
        bytes calldata tape
    ) external {
        Play memory play;
        _load(play, game, Clocks.PROVING);
        _requireSpec(spec, game.jobId);
        _requireSegment(play, segment);
        bool right = MACHINE.step(spec.programId, segment.before, tape) == segment.end;
        if (right) _endForDefender(play, game, spec, segment.payer, Ending.Step);
        else _endForChallenger(play, game, spec, Ending.Step);
    }

    // ------------------------------------------------------------------ other ends

    /// @inheritdoc IDisputeGame
    function timeout(Game calldata game, IJobMarket.JobSpec calldata spec, Segment calldata segment) external {
        Play memory play;
        _loadRunning(play, game, segment);
        _requireSpec(spec, game.jobId);
        uint256 endsAt = play.clock.endsAt();
        if (block.timestamp <= endsAt) revert ClockRuns(play.id, endsAt);
        if (play.clock.isChallengersTurn()) _endForDefender(play, game, spec, segment.payer, Ending.Timeout);
        else _endForChallenger(play, game, spec, Ending.Timeout);
    }

    /// @inheritdoc IDisputeGame
    function concede(
        Game calldata game,
        IJobMarket.JobSpec calldata spec,
        Segment calldata segment,
        address mover,
        bytes calldata signature
    ) external {
        Play memory play;
        _loadRunning(play, game, segment);
        _requireSpec(spec, game.jobId);
        _requireConsent(play.id, _segmentOf(play), play.clock.round(), CONCEDE, 0, mover, signature);
        if (mover == game.challenger) {
            // Before the position was opened nobody has paid on the other side: the owner of the assignment is who won.
            address payer =
                play.clock.state() == Clocks.CHALLENGED ? REGISTRY.allotmentOwner(_allotment(game)) : segment.payer;
            _endForDefender(play, game, spec, payer, Ending.Conceded);
        } else {
            _requireDefender(play.id, _allotment(game), mover);
            _endForChallenger(play, game, spec, Ending.Conceded);
        }
    }

    /// @inheritdoc IDisputeGame
    function collect(Game calldata game) external {
        Play memory play;
        _loadAny(play, game);
        if (_isDisabled()) revert NotRefuted(play.id);
        // Nothing but a refutation ends a result while it is contested.
        if (_stillStands(game)) revert NotRefuted(play.id);
        _end(play, game.challenger, Ending.RefutedElsewhere);
        MARKET.shareReward(game.jobId, game.batch, game.slot, game.turn, game.challenger);
    }

    /// @inheritdoc IDisputeGame
    function cancel(Game calldata game, Segment calldata segment) external {
        Play memory play;
        _loadRunning(play, game, segment);
        if (!_isDisabled()) revert NotVoid();
        _end(play, game.challenger, Ending.Cancelled);
    }

    // ------------------------------------------------------------------ internal

    /// @dev A game about a result that is contested for it.
    /// @param sent Wei for its bond.
    function _begin(Game memory game, IJobMarket.JobSpec calldata spec, uint256 sent) private returns (GameId id) {
        uint256 width = 1 << ResultTree.depth(Openings.tasks(spec, game.batch));
        if (game.position >= width) revert PositionOutOfTree(game.position, width);
        id = _idOf(game);
        if (_clocks[id] != 0) revert GamePlayed(id);
        uint72 bond = _takeBond(sent);
        uint32 left = _answerTime(game.jobId, game.batch, game.slot, _replay(spec));
        _clocks[id] = ClockWord.unwrap(Clocks.challenged(left, bond));
        emit PositionChallenged(
            id,
            game.jobId,
            game.challenger,
            game.batch,
            game.slot,
            game.turn,
            game.position,
            bond,
            block.timestamp + left
        );
    }

    /// @dev Checks a challenger's pick and carries it out, but for writing it.
    function _pick(
        Play memory play,
        Game calldata game,
        Segment calldata segment,
        Pick calldata choice,
        bytes calldata signature
    ) private {
        bytes32 hash = _requireSegment(play, segment);
        uint8 round = play.clock.round();
        _requireConsent(play.id, hash, round, PICK, bytes32(choice.part), game.challenger, signature);
        if (!choice.holds(round, segment)) revert PickUnknown(play.id);
        bool last = round + 1 == Bisection.ROUNDS;
        play.clock = play.clock.moved(play.id, last ? Clocks.PROVING : Clocks.DIVIDING).inNextRound();
        emit PartPicked(play.id, round, choice.part, choice.before, choice.end);
    }

    function _endForChallenger(
        Play memory play,
        Game calldata game,
        IJobMarket.JobSpec calldata spec,
        Ending ending
    ) private {
        bool isSilent = ending == Ending.Timeout;
        if (!_tryRefute(spec, game.batch, game.slot, game.turn, game.challenger, isSilent)) {
            // It is refused again, and this call with it.
            if (_stillStands(game)) _refute(spec, game.batch, game.slot, game.turn, game.challenger, isSilent);
            // Another game was quicker: there is nothing to refute any more, and this one is won all the same.
            if (_isDisabled()) revert IMarketTypes.ResolverVoid(address(this));
            MARKET.shareReward(game.jobId, game.batch, game.slot, game.turn, game.challenger);
        }
        _end(play, game.challenger, ending);
    }

    function _endForDefender(
        Play memory play,
        Game calldata game,
        IJobMarket.JobSpec calldata spec,
        address payer,
        Ending ending
    ) private {
        if (!_tryUncontest(spec, game.batch, game.slot, game.turn)) {
            // What another game refuted stays refuted: then all that is open is the challenger's.
            if (!_stillStands(game)) revert GameStateWrong(play.id, GameState.Over);
            _uncontest(spec, game.batch, game.slot, game.turn);
        }
        _end(play, payer, ending);
    }

    /// @dev What is left of the challenger's bond is the winner's.
    function _end(Play memory play, address winner, Ending ending) private {
        _clocks[play.id] = ClockWord.unwrap(play.clock.stopped());
        uint256 amount = play.clock.bond();
        emit GameOver(play.id, winner, ending, amount);
        _award(winner, amount);
    }

    /// @dev Pays the sender of a defender's move for so much gas, out of the challenger's bond.
    function _saveAndPay(Play memory play, uint256 gas) private {
        uint256 cost = _costOf(play.clock.bond(), gas);
        play.clock = play.clock.less(cost);
        _saveClock(play);
        _award(msg.sender, cost);
    }

    function _saveClock(Play memory play) private {
        _clocks[play.id] = ClockWord.unwrap(play.clock);
    }

    /// @dev Gives a game that is opened the shared word, unless a game that runs has it. No call reads the segment of
    /// a game that is over.
    function _placeSegment(Play memory play) private {
        if (ClockWord.wrap(_clocks[_sharer]).runs()) return;
        _sharer = play.id;
        play.clock = play.clock.sharing();
    }

    function _saveSegment(Play memory play, bytes32 segment) private {
        if (play.clock.shares()) _sharedSegment = segment;
        else _segments[play.id] = segment;
    }

    /// @dev Of a game that runs.
    function _segmentOf(Play memory play) private view returns (bytes32) {
        return play.clock.shares() ? _sharedSegment : _segments[play.id];
    }

    /// @dev Reads a game into memory that the caller made: a returned struct would be made twice.
    function _load(Play memory play, Game calldata game, uint256 expected) private view {
        _read(play, game);
        if (play.clock.state() != expected) _refuse(play);
    }

    /// @dev A game that is not over, with its segment if it has one.
    function _loadRunning(Play memory play, Game calldata game, Segment calldata segment) private view {
        _loadAny(play, game);
        if (play.clock.state() != Clocks.CHALLENGED) _requireSegment(play, segment);
    }

    function _loadAny(Play memory play, Game calldata game) private view {
        _read(play, game);
        if (!play.clock.runs()) _refuse(play);
    }

    function _read(Play memory play, Game calldata game) private view {
        play.id = GameId.wrap(LowLevel.hashGame(Tags.GAME, game));
        play.clock = ClockWord.wrap(_clocks[play.id]);
    }

    function _refuse(Play memory play) private pure {
        uint256 state = play.clock.state();
        if (state == Clocks.NONE) revert GameUnknown(play.id);
        revert GameStateWrong(play.id, GameState(state));
    }

    function _requireSegment(Play memory play, Segment calldata segment) private view returns (bytes32 hash) {
        hash = LowLevel.hashSegment(segment, segment.midpoints);
        if (hash != _segmentOf(play)) revert SegmentUnknown(play.id);
    }

    /// @dev As `keccak256(abi.encode(Segment(...)))`.
    function _hashOf(
        bytes32 before,
        bytes32 end,
        bytes32 midpoints,
        address defender,
        address payer
    ) private pure returns (bytes32) {
        return LowLevel.hash(before, uint256(end), uint256(midpoints), uint160(defender), uint160(payer));
    }

    function _stillStands(Game calldata game) private view returns (bool) {
        return _stands(game.jobId, game.batch, game.slot, game.turn);
    }

    function _allotment(Game calldata game) private view returns (AllotmentId) {
        (IMarketTypes.Assignment memory current, ) = _assignment(game.jobId, game.batch, game.slot);
        return current.allotmentId;
    }

    function _idOf(Game memory game) private view returns (GameId) {
        return GameId.wrap(keccak256(abi.encode(Tags.GAME, block.chainid, address(this), game)));
    }

    // ------------------------------------------------------------------ views

    /// @inheritdoc IDisputeGame
    function gameIdOf(Game calldata game) external view returns (GameId) {
        return _idOf(game);
    }

    /// @inheritdoc IDisputeGame
    function clock(GameId id) external view returns (Clock memory) {
        return ClockWord.wrap(_clocks[id]).toClock();
    }

    /// @inheritdoc IDisputeGame
    /// @dev Zero as well once the game is over and a later one has its word.
    function segmentHash(GameId id) external view returns (bytes32) {
        bool shares = GameId.unwrap(id) == GameId.unwrap(_sharer) && ClockWord.wrap(_clocks[id]).shares();
        return shares ? _sharedSegment : _segments[id];
    }
}
