// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IConunToken} from "../interfaces/IConunToken.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title CON as the coin that pays for gas, on a network of one's own
/// @notice It begins with all coins, as many as there is CON, and gives one for a CON and a CON for one. So each coin
/// outside is a CON in here, and nothing is made. Nobody has power over it.
contract CoinExchange {
    using SafeERC20 for IConunToken;

    IConunToken public immutable token;

    event CoinsTaken(address indexed from, address indexed to, uint256 amount);
    event CoinsReturned(address indexed from, address indexed to, uint256 amount);

    /// @notice What is sent to this address would be lost.
    error ReceiverInvalid(address to);

    constructor(IConunToken con) payable {
        token = con;
    }

    /// @notice Coins that are sent here come back as CON.
    // solhint-disable-next-line no-complex-fallback
    receive() external payable {
        toCon(msg.sender);
    }

    /// @notice Takes CON that the sender has approved, and sends as many coins.
    function toCoins(uint256 amount, address to) external {
        _toCoins(msg.sender, to, amount);
    }

    /// @notice The same by a permit (EIP-2612), which anybody may bring: who has CON and no coin cannot send it.
    /// The coins go to who signed.
    function toCoinsByPermit(address holder, uint256 amount, uint256 deadline, uint8 v, bytes32 r, bytes32 s) external {
        // It has to hold: an approval that stands is no order to exchange.
        token.permit(holder, address(this), amount, deadline, v, r, s);
        _toCoins(holder, holder, amount);
    }

    /// @notice Takes the coins that come with it, and sends as much CON.
    function toCon(address to) public payable {
        _requireReceiver(to);
        emit CoinsReturned(msg.sender, to, msg.value);
        token.safeTransfer(to, msg.value);
    }

    function _toCoins(address from, address to, uint256 amount) private {
        _requireReceiver(to);
        emit CoinsTaken(from, to, amount);
        token.safeTransferFrom(from, address(this), amount);
        Address.sendValue(payable(to), amount);
    }

    function _requireReceiver(address to) private view {
        require(to != address(0) && to != address(this), ReceiverInvalid(to));
    }
}
