import type { Benchmarks } from "./benchmark.ts";

/** Payment channels, payouts and the gateway. */
export const PAYMENTS: Benchmarks = {
  pay: {
    title: "Payment channels",
    about: "The throughput, latency and gas of one payment hub, which writes each payment to disk before it answers.",
    labels: {
      payments: "Throughput",
      "the hub's CPU": "CPU time",
      "answer, median": "Response time, median",
      "answer, 99 %": "Response time, 99th percentile",
      "tap to paid, median": "Payment at a POS terminal, median",
      "tap to paid, slowest": "Payment at a POS terminal, slowest",
      "gas, ten in a channel": "Gas, with 10 payments per channel",
      "gas, a hundred in a channel": "Gas, with 100 payments per channel",
      "gas, deposit": "Deposit",
    },
  },
  "pay-lists": {
    title: "Payout lists",
    about: "The cost of paying many recipients with one list, compared with token transfers.",
    labels: {
      transfer_gas: "One token transfer, for comparison",
      list_gas: "Posting a list",
      row_share: "The sender's cost per row",
      thousandth_from_rows: "List size at which a row costs the sender a thousandth of a transfer",
      claim_gas: "A recipient claims a row",
      pushed_row_gas: "Someone else pays out a row",
      send_s: "Sending a list",
      send_messages_s: "Sending a list with messages",
    },
  },
  gateway: {
    title: "x402 gateway",
    about:
      "A gateway under 1,000 simultaneous paid requests, then one request with 100 computations. Buyers, gateway and worker share one thread.",
    labels: {
      served: "Served",
      told_to_come_back: "Asked to retry later",
      paid_beyond_answers: "Paid beyond the price of the answers",
      jobs: "Jobs posted",
      all_served: "Time until all were served",
      memory_added: "Memory growth",
      agent_100: "100 computations in one request: time",
      agent_100_gas: "The same: gas",
    },
  },
};
