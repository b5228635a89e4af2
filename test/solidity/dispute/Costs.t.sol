// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Deploy} from "../helpers/Deploy.sol";
import {DisputeTest} from "./DisputeTest.sol";
import {IDisputeGame} from "../../../contracts/interfaces/IDisputeGame.sol";
import {IDisputeGas} from "../../../contracts/interfaces/IDisputeGas.sol";
import {GameId} from "../../../contracts/types/Types.sol";

/// @notice What the prices of a chain bring with them: gas as parameters, packed calls, the word that games share.
contract CostsTest is DisputeTest {
    address private constant SECOND = address(0x5EC0);
    IDisputeGame.Segment private none;

    function setUp() public override {
        super.setUp();
        vm.deal(SECOND, 100 ether);
    }

    // ------------------------------------------------------------------ parameters

    function _dear() private pure returns (IDisputeGas.GasParameters memory) {
        return IDisputeGas.GasParameters(1_540_000, 386_000, 184_000, 462_000, 110_020, 64);
    }

    /// @notice For `expectRevert`, which needs a call.
    function deploy(IDisputeGas.GasParameters memory gas) public returns (IDisputeGame) {
        IDisputeGame.Parameters memory values = IDisputeGame.Parameters(ANSWER, GAME, 1 gwei, 500 gwei);
        return
            IDisputeGame(
                Deploy.contractNamed("MeasuredDisputeGame", abi.encode(market, disputes.machine(), values, gas))
            );
    }

    function test_gasParameters_makeBondAndPayment() public {
        IDisputeGame dear = deploy(_dear());
        assertEq(abi.encode(IDisputeGas(address(dear)).gasParameters()), abi.encode(_dear()), "told");
        assertEq(dear.challengerBond(), 3 * 1_540_000 gwei, "bond");
        assertEq(dear.demandPayment(), 693_000 gwei, "payment");
    }

    function test_gasParameters_bounds() public {
        _refused(IDisputeGas.GasParameters(930_000, 20_999, 104_000, 275_000, 0, 0), "open");
        _refused(IDisputeGas.GasParameters(930_000, 235_000, 20_999, 275_000, 0, 0), "divide");
        _refused(IDisputeGas.GasParameters(930_000, 235_000, 104_000, 20_999, 0, 0), "answer");
        _refused(IDisputeGas.GasParameters(546_999, 235_000, 104_000, 275_000, 0, 0), "defence");
        _refused(IDisputeGas.GasParameters(type(uint32).max, 235_000, 104_000, 275_000, 0, 0), "maxFee");
        _refused(IDisputeGas.GasParameters(930_000, 235_000, 104_000, type(uint32).max, 0, 0), "maxFee");
    }

    function _refused(IDisputeGas.GasParameters memory gas, string memory field) private {
        vm.expectRevert(abi.encodeWithSelector(IDisputeGame.ParametersOutOfBounds.selector, field));
        this.deploy(gas);
    }

    // ------------------------------------------------------------------ packed calls

    /// @dev The format written out once more, one run a word.
    function _pack(bytes memory data) private pure returns (bytes memory packed) {
        packed = abi.encodePacked(IDisputeGas.packed.selector, bytes4(data));
        uint256 before;
        for (uint256 offset = 4; offset < data.length; offset += 32) {
            uint256 word;
            assembly ("memory-safe") {
                word := mload(add(add(data, 0x20), offset))
            }
            if (offset > 4 && word == before) packed = abi.encodePacked(packed, uint8(33));
            else if (word == 0) packed = abi.encodePacked(packed, uint8(0));
            else if (word >> 16 == 0) packed = abi.encodePacked(packed, uint8(2), uint16(word));
            else if (word >> 160 == 0) packed = abi.encodePacked(packed, uint8(20), uint160(word));
            else packed = abi.encodePacked(packed, uint8(word & 1 == 0 ? 32 : 128), word);
            before = word;
        }
    }

    function _send(address sender, uint256 value, bytes memory data) private returns (bool, bytes memory) {
        vm.prank(sender);
        return address(disputes).call{value: value}(data);
    }

    function test_packed_hasSenderCoinsAndResultOfTheCall() public {
        _revealed(workers[0], 0, HONEST, HONEST);
        bytes memory data = _pack(abi.encodeCall(disputes.challenge, (spec, 0, 0, 0, 1, WATCHER)));
        uint256 bond = disputes.challengerBond();
        (bool success, bytes memory result) = _send(WATCHER, bond, data);
        GameId gameId = disputes.gameIdOf(_game(1, WATCHER));
        assertTrue(success, "carried out");
        assertEq(result, abi.encode(gameId), "its result");
        assertEq(disputes.clock(gameId).challengerBond, bond, "its coins");
        (success, result) = _send(WATCHER, bond, data);
        assertFalse(success, "refused");
        assertEq(result, abi.encodeWithSelector(IDisputeGame.GamePlayed.selector, gameId), "its error");

        data = _pack(abi.encodeCall(disputes.concede, (_game(1, WATCHER), spec, none, WATCHER, "")));
        (, result) = _send(SECOND, 0, data);
        assertEq(result, abi.encodeWithSelector(IDisputeGame.SignatureInvalid.selector, WATCHER), "another sender");
        (success, ) = _send(WATCHER, 1, data);
        assertFalse(success, "coins for a call that takes none");
        (success, ) = _send(WATCHER, 0, data);
        assertTrue(success, "its sender");
    }

    /// @dev A view that hashes all that it is given tells whether words arrive as they were.
    function testFuzz_packed_wordsArrive(IDisputeGame.Game memory game) public {
        (, bytes memory result) = _send(WATCHER, 0, _pack(abi.encodeCall(disputes.gameIdOf, (game))));
        assertEq(result, abi.encode(disputes.gameIdOf(game)), "the same game");
    }

    function testFuzz_packed_nonsenseMovesNoCoins(bytes memory runs, uint8 which) public {
        _revealed(workers[0], 0, HONEST, HONEST);
        _challenge(1, WATCHER);
        bytes4[4] memory calls = [
            disputes.withdraw.selector,
            disputes.collect.selector,
            disputes.timeout.selector,
            IDisputeGas.packed.selector
        ];
        _send(SECOND, 0, abi.encodePacked(IDisputeGas.packed.selector, calls[which % 4], runs));
        assertEq(address(disputes).balance, disputes.challengerBond(), "the bond is there");
    }

    /// @dev Where bytes are dear a defender is paid for those that it sent: not for those that they stand for, and not
    /// for those of a packed call that came before.
    function test_open_paidByTheBytesThatWereSent() public {
        IDisputeGas.GasParameters memory gas = IDisputeGas.GasParameters(9e6, 3e6, 2e6, 3e6, 0, 500);
        disputes = deploy(gas);
        market.addResolver(address(disputes));
        vm.startPrank(workers[0]);
        registry.setAllotment(registry.allotmentOf(workers[0], address(market)), STAKE / UNIT - 600e6);
        registry.setMarketCap(address(disputes), 100e6);
        registry.authorise(workers[0], address(disputes), 100e6, 0, "");
        vm.stopPrank();
        spec = _provable(1);
        id = _post(spec);
        _revealed(workers[0], 0, HONEST, HONEST);
        vm.txGasPrice(1 gwei);
        for (uint64 position = 0; position < 2; position++) {
            _challenge(position, WATCHER);
            IDisputeGame.Opening memory opening = _opening(position);
            opening.midpoints = _midpoints(position, 0, TRACE, 0);
            bytes memory data = abi.encodeCall(
                disputes.open,
                (_game(position, WATCHER), spec, opening, workers[0], "")
            );
            if (position == 0) data = _pack(data);
            uint256 before = workers[0].balance;
            _send(workers[0], 0, data);
            assertEq(workers[0].balance - before, (21_000 + 500 * data.length) * 1 gwei, "the floor of its bytes");
        }
    }

    // ------------------------------------------------------------------ the shared word

    function _hash(IDisputeGame.Game memory game) private view returns (bytes32) {
        return disputes.segmentHash(disputes.gameIdOf(game));
    }

    function _giveUp(IDisputeGame.Game memory game, IDisputeGame.Segment memory segment) private {
        vm.prank(game.challenger);
        disputes.concede(game, spec, segment, game.challenger, "");
    }

    /// @dev However long it stands still, a game keeps its segment while others are opened, played and ended.
    function test_open_leavesTheWordOfAGameThatRuns() public {
        _revealed(workers[0], 0, HONEST, HONEST);
        (IDisputeGame.Game memory first, IDisputeGame.Game memory second) = (_game(0, WATCHER), _game(1, SECOND));
        _challenge(0, WATCHER);
        _challenge(1, SECOND);
        IDisputeGame.Segment memory segment = _open(first, workers[0]);
        assertEq(_hash(second), bytes32(0), "not opened");
        IDisputeGame.Segment memory other = _open(second, workers[0]);
        vm.expectPartialRevert(IDisputeGame.SegmentUnknown.selector);
        this.giveUp(second, segment);
        (other, , ) = _play(second, other, 7);
        _giveUp(second, other);
        _challenge(2, SECOND);
        _open(_game(2, SECOND), workers[0]);
        assertEq(_hash(first), keccak256(abi.encode(segment)), "as it was");
        assertEq(_hash(second), keccak256(abi.encode(other)), "in a word of its own");
        _play(first, segment, 9);
    }

    /// @notice For `expectRevert`, which needs a call.
    function giveUp(IDisputeGame.Game memory game, IDisputeGame.Segment memory segment) external {
        _giveUp(game, segment);
    }

    /// @dev The next game takes the word; the one that had it stays over, and can neither see nor use what is there.
    function test_open_takesTheWordOfAGameThatIsOver() public {
        _revealed(workers[0], 0, HONEST, HONEST);
        (IDisputeGame.Game memory first, IDisputeGame.Game memory second) = (_game(0, WATCHER), _game(1, SECOND));
        _challenge(0, WATCHER);
        _challenge(1, SECOND);
        IDisputeGame.Segment memory old = _open(first, workers[0]);
        _giveUp(first, old);
        assertEq(_hash(first), keccak256(abi.encode(old)), "until it is needed");
        IDisputeGame.Segment memory segment = _open(second, workers[0]);
        assertEq(_hash(first), bytes32(0), "taken");
        assertEq(_hash(second), keccak256(abi.encode(segment)), "the new one's");
        vm.expectPartialRevert(IDisputeGame.GameStateWrong.selector);
        this.giveUp(first, segment);
        vm.expectPartialRevert(IDisputeGame.SegmentUnknown.selector);
        this.giveUp(second, old);
        uint256 bond = disputes.challengerBond();
        vm.expectPartialRevert(IDisputeGame.GamePlayed.selector);
        disputes.challenge{value: bond}(spec, 0, 0, 0, 0, WATCHER);
        _play(second, segment, 9);
    }
}
