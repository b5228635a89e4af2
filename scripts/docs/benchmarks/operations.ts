import type { Benchmarks } from "./benchmark.ts";

const INSTALLATIONS = {
  installed: "Installed with npm",
  installed_on_node_20: "Installed with npm, on Node 20",
  file: "Single executable",
  checkout: "From a checkout",
  sources: "From TypeScript sources",
};

const OPEN_METHOD = `**Growth** (the first nine rows). Three new [public coordinators](../operate/public-fleet.md) share 400 PCs with four threads. Each
coordinator has default options, and the eight cores and the stake that the manual recommends. Their dispatchers, checks and accounts are
real, and so are the jobs' plans, made for a busy network: batches of twelve 10 s tasks, or segments of six minutes. The market is a model
with unlimited work, windows, holds, audits and confirmations, and there are no sockets. Honest PCs are off for 30 s about once an hour.
Two weeks are shortened by a time-lapse: tasks and windows take their full time on a virtual clock, but a task's pay and checks are credited
up to 300 times, and the accounts' calendar runs that much faster. A forgery counts once. The first four rows are of the second week.
Then 100 newcomers join the three fleets. They are watched in periods of ten virtual minutes, and count as half used after one such period. The periods end after 10, 30 and 80 minutes, and then every two hours during the first day. The row gives the end of the last newcomer's period.

Every fifth PC colludes. The colluders agree with each other's answers, and copy every answer that they know. In all runs but one, a quarter
of them also forge all answers with new keys, and another quarter one answer in ten from the second week on.
**Copying a right answer cannot be detected**, so an accomplice's checks save colluders a little computing.

**On the real contracts** (the other rows). Three coordinators with 24 cores each run 2,000 tasks of 10 s and two tasks of three segments.
Their ports, the contracts with a private network's parameters, storage and \`conun job map --final\` are real. Computing is simulated on a
virtual clock. Once every short task has a result, blocks are 15 s apart and the requester's checks of them take no time.

Of 100 PCs with four threads, 70 are honest and established, 10 are honest and new, and 20 collude, five for each strategy. Honest PCs
switch off every ten minutes on average. Established nodes, and all cheats but those with new keys, start with a history in the coordinator's
accounts: 14 days of 8 hours at the default price, or 60 CON held back. A cheat's figure counts the keys that forged, with their history and rewards;
a longer honest past would bring it closer to 1. The nodes' share counts token transfers after all hold-backs have ended, without that history.
Fees and the coordinator's share leave nodes at most 81 %. Coordinators also keep the pay for the tasks that they compute.

**Sampling cannot stop a saboteur that accepts its loss.** In a second run of 480 tasks, 12 of 24 established PCs forge one answer in ten,
and never challenge. Checks are random, so both runs vary.`;

/** What it takes to run workers, networks and their services. */
export const OPERATIONS: Benchmarks = {
  footprint: {
    title: "Worker memory and disk",
    about:
      "The disk space of the npm packages, and the resident memory of all processes of an idle worker. The SDK includes 16 MB of Python engine. The process that runs the self-test at the start stays for 30 s.",
    labels: { disk_sdk: "SDK on disk", disk_worker: "Worker on disk", ...INSTALLATIONS },
    grids: [
      {
        about: "The time to a first result is a single measurement on a busy machine.",
        key: "Worker",
        columns: {
          "20 s after start": "*_after_start",
          "45 s after a job": "*_after_work",
          "First result after idling": "*_first_result_after_idling",
        },
      },
    ],
  },
  idle: {
    title: "Effect on a desktop user",
    about: "How much a worker delays the keystrokes and video frames of someone who uses the same machine.",
    labels: {
      idle_key_delay: "Change in key latency, with a worker that pauses for the user",
      idle_frame_delay: "Change in frame latency, with the same worker",
      idle_time_to_stop: "Time until that worker has paused",
      always_key_delay: "Change in key latency, with a worker that never pauses",
      always_frame_delay: "Change in frame latency, with the same worker",
    },
  },
  rpc: {
    title: "RPC requests of a worker",
    about: "How many requests a worker sends to its RPC endpoint. Unless noted, the chain has a block every 2 s.",
    labels: {
      rpc_idle: "Idle",
      rpc_job: "One batch",
      rpc_one_job: "Waiting for a challenge window to end",
      rpc_1000_jobs: "Waiting, in a large market",
      rpc_defending: "In a dispute",
      rpc_defending_lively: "In a dispute, in a busy market",
      rpc_working: "Working continuously",
      rpc_idle_own: "Idle, on a private network",
      rpc_idle_dev: "Idle, on a development chain",
      rpc_idle_on_demand: "Idle, on a development chain without empty blocks",
    },
  },
  fleet: {
    title: "Fleets",
    about:
      "A real fleet coordinator with 500 fleet nodes. The nodes are simulated: their tasks wait instead of computing.",
    labels: {
      fleet_efficiency: "Utilisation",
      fleet_to_last_seat: "Ramp-up",
      fleet_claims: "Claim rate",
      fleet_requests: "RPC requests",
      fleet_requests_growth: "Growth of RPC requests with fleet size",
      fleet_transactions: "Transactions",
      fleet_memory: "Memory",
      fleet_10000_efficiency: "Utilisation of 10,000 machines",
      fleet_10000_cpu: "CPU time with 10,000 machines",
    },
  },
  breadth: {
    title: "The lab scheduler",
    about:
      "The first five rows are of the [scheduler](../design/scheduler.md) alone, with its database on disk and without a chain. One other process holds the clients and 300 simulated machines with one thread each, all on TLS connections. Their tasks wait instead of computing. A run has 30,000 tasks with 200 bytes of input and of output. The other rows have a real validator and two machines of one thread, all on the same computer as their peer and with the image loaded. For the lists, 100,000 finished jobs are written directly into the table of a lab without machines, so its chain lacks their statements. The figures are medians of three runs. More than half of a map's time goes into the fork that gives each item a fresh state: it copies about 800 pages, whose cost varies widely between virtual machines. Filling the gaps of the heap before the fork saves none of them, and copying them in one system call saves only a fifth of their cost.",
    labels: {
      scheduler_tasks_s: "Tasks that take no time",
      scheduler_cpu_ms: "The scheduler's CPU time for each of them",
      scheduler_50ms_tasks_s: "Tasks of 50 ms, of which the machines can run 6,000 a second",
      scheduler_500_jobs_tasks_s: "Tasks that take no time, in 500 jobs of 20 users",
      scheduler_one_task_ms: "A job of one task, until its end",
      list_s: "The slower of `job list` and `status` after 100,000 jobs",
      list_jobs_s: "`job list`",
      list_status_s: "`status`",
      list_start_s: "The start that they include, as `conun --version`",
      commands_over_xargs: "`job map` of 1,000 small files with `cat`, relative to `xargs` with two processes",
      commands_s: "Those commands on CONUN",
      commands_xargs_s: "Those commands with `xargs`",
      imports_over_xargs: "100 runs of a script that imports pandas and scikit-learn, relative to `xargs`",
      imports_s: "Those runs on CONUN",
      imports_xargs_s: "Those runs with `xargs`",
      submits_over_dask: "10,000 tiny calls of an `Executor`, relative to Dask",
      submits_s: "Those calls on CONUN",
      submits_dask_s: "Those calls on Dask",
      map_over_dask_100: "`conun.map` of 100 tiny items, relative to Dask",
      map_100_s: "100 items on CONUN",
      map_100_dask_s: "100 items on Dask",
      map_over_dask_10000: "`conun.map` of 10,000 tiny items, relative to Dask",
      map_10000_s: "10,000 items on CONUN",
      map_10000_dask_s: "10,000 items on Dask",
      small_map_s: "`conun.map` of one item",
      snakemake_wide_over_local: "100 independent tiny Snakemake jobs, relative to a local run with two cores",
      snakemake_wide_s: "Those jobs in the lab",
      snakemake_wide_local_s: "Those jobs locally",
      snakemake_deep_over_local: "13 tiny Snakemake jobs in a chain, relative to a local run",
      snakemake_deep_s: "The chain in the lab",
      snakemake_deep_local_s: "The chain locally",
    },
  },
  open: {
    title: "Open networks",
    about: OPEN_METHOD,
    labels: {
      threads_per_core: "Busy threads of nodes for each core of a coordinator",
      long_threads_per_core: "The same on long tasks",
      sampled_threads_per_core: "The same with `--sample-segments`",
      coordinator_over_worker: "A coordinator's income without forfeits, relative to its cores' as an ordinary worker",
      newcomer_hours: "Time until each of 100 newcomers is half used",
      cheat_over_honest: "The best cheat's earnings per hour of computing, relative to an honest node's",
      cheat_forging: "Cheat: forges and copies short tasks",
      cheat_forging_long: "Cheat: forges and copies long tasks",
      cheat_copying: "Cheat: only copies short tasks",
      wrong_delivered: "Wrong results that requesters accept",
      cheat_on_chain: "The best forger's earnings per hour of computing, relative to an honest node's",
      cheat_identities: "Cheat: forges, and returns with a new key and IP address",
      cheat_defector: "Cheat: earns trust, then forges every answer",
      cheat_challenger: "Cheat: forges one answer in five, and challenges its coordinator",
      cheat_two_fleets: "Cheat: forges segments, and would confirm them in a second fleet",
      check_overhead: "Computing over useful computing, for short tasks on established honest nodes",
      check_overhead_all: "The same for all short tasks",
      node_share: "What reaches nodes",
      audits_answered: "Audits that were answered",
      coordinator_net_loss: "The coordinators' net loss",
      sabotage_delivered: "With saboteurs: wrong results that requesters accept",
      sabotage_price: "With saboteurs: what they forfeit for each of those",
      sabotage_net_loss: "With saboteurs: the coordinators' net loss",
      checkpoints_kept: "Most checkpoints that a storage group holds of one task of 200 segments",
      base_gas_share: "Gas for 100,000 tasks of 10 s, planned with Base's parameters",
      base_cost: "Expected cost of that job",
      base_bond: "Bond of one of its batches",
      base_window: "Challenge window of such a batch",
      base_stake_per_thread: "Recommended stake for a thread on Base",
    },
  },
  network: {
    title: "Private networks",
    about: "A private network of four validators, all on one machine.",
    labels: {
      final_ms: "Time until a transaction is final",
      transfers_s: "Token transfers",
      job_s: "`conun job run` with a task of one second",
      catch_up_blocks_s: "Blocks that a validator catches up",
      idle_mb_day: "Disk growth of an idle validator",
      idle_cpu_percent: "CPU of an idle validator",
      idle_cpu_percent_with_index: "The same with a subgraph index",
    },
  },
  validator: {
    title: "A validator under hostile load",
    about:
      "One validator under a memory cap runs an honest job, while 14 other addresses flood its RPC, storage, index and peer ports.",
    labels: {
      job_ratio: "Job time under load, relative to no load",
      job_alone_s: "`conun job run` without load",
      job_loaded_s: "`conun job run` under load",
      block_gap_s: "Longest gap between blocks",
      peak_mb: "Peak memory of all its processes",
      restarts: "Restarts of engines, storage or index",
      honest_refused: "Honest transfers that were refused",
      stranger_peers: "Strangers that geth accepted as peers",
      disk_mb: "Disk growth",
    },
    defaults: ["job_ratio", "job_alone_s", "job_loaded_s"],
  },
  copies: {
    title: "Storage replication",
    about: "A group of storage services that replicate each other's content, all in one process.",
    labels: {
      three_copies_ms: "Time until an upload has three copies",
      refill_objects_s: "Refilling a lost disk",
      start_cpu_s: "CPU time at start-up",
      idle_cpu_percent: "Idle CPU",
      memory_mb: "Memory",
    },
  },
  subgraph: {
    title: "Subgraph",
    about: "Indexing and query speed on a real graph-node.",
    labels: { events_per_s: "Indexing", lag_s: "Lag under load", query_ms_p95: "Query time, 95th percentile" },
  },
  app: {
    title: "Web app",
    about: "The size, load time and idle cost of the web app's front page, in Chromium.",
    labels: {
      front_page_kb: "Size",
      usable_s: "Time until it is usable on a simulated phone",
      hidden_requests_per_h: "Requests per hour from a hidden tab",
      heap_after_hour_mb: "Heap after an hour",
    },
  },
};
