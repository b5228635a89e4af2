import type { Benchmarks } from "./benchmark.ts";

const DEFAULT_JOBS = {
  small_over_loop: "5,000 short JavaScript tasks, until all results have arrived and passed spot checks",
  first_result_s: "12 Python tasks of 1.1 billion steps each: first result",
  all_results_s: "The same job: all results",
  picture_s: "A ray-traced image in 24 tiles: all results",
  uneven_failed: "Failed tasks, when one of ten inputs is 400 times as large as the others",
  wrong_left: "Wrong results left among 40, when one of three workers is dishonest",
  long_over_local: "One task of 10 billion steps: first result",
  long_final_over_local: "The same task: result is final",
};

const LONG_TASKS = {
  checkpoint_overhead: "Time with checkpoints over time without",
  hand_over_c_s: "Hand-over between two segments, C",
  hand_over_numpy_s: "Hand-over between two segments, numpy",
  plan_s: "From the command to the posted job, for a task of hours: the slower of these two",
  plan_c_s: "The same, C",
  plan_numpy_s: "The same, numpy with its engine cached on the requester's machine only",
};

const SPEEDUPS = {
  speedup_32: "32 workers of one thread, 128 tasks",
  speedup_32_wall: "The same on the wall clock",
  speedup_32_validators: "The same on four real validators",
  dask_32: "The same tasks on Dask",
  speedup_128: "16 workers of eight threads, 1,000 tasks",
  dask_128: "The same tasks on Dask",
  speedup_1024: "128 workers of eight threads, 10,000 tasks",
  speedup_slow: "32 workers, two of them five times slower",
  speedup_killed: "32 workers, three of them killed",
  speedup_32_short: "32 workers, 2,560 tasks of 1 s",
  speedup_32_long: "32 workers, 128 tasks of 200 s",
  speedup_32_tail: "32 workers, 1,000 tasks of log-normal durations (σ = 1), cut off at 290 s",
};

const AT_SCALE = {
  large_speedup_share: "32 workers of eight threads, 10,000 tasks: speed-up",
  large_cost_over_unchecked: "The same: cost, compared with computing each task once",
  large_hour_con: "The same: price of the tasks' time",
  ...SPEEDUPS,
  small_cost_over_unchecked: "32 workers, 128 tasks: cost, compared with computing each task once",
  small_hour_con: "The same: price of the tasks' time",
  duplicate_share: "32 workers: computing beyond the tasks and their audits",
  small_job_s: "8 tasks, while a large job keeps all 16 workers busy",
  final_over_task: "Challenge window",
  rpc_growth: "A worker's RPC traffic among 128 workers, compared with 16",
  origin_copies: "What the storage service sends of a 200 MB program that 16 workers need",
  bond_con: "Bond",
  ...Object.fromEntries(
    [32, 128, 1024].flatMap((threads) => [
      [`gas_${threads}`, `${threads} threads: gas until all results are checked`],
      [`rpc_${threads}`, `${threads} threads: RPC requests and answers`],
      [`storage_${threads}`, `${threads} threads: traffic with storage`],
    ]),
  ),
};

/** What a requester waits for. */
export const JOBS: Benchmarks = {
  scale: {
    title: "Speed-up on many workers",
    about:
      "`conun job map` with real workers, contracts and storage, and a private network's parameters. Tasks wait for 20 s instead of computing, also on the requester's eight threads. Speed-up is one thread's time over the time until all files are written and checked. The virtual clock stops during CPU work and I/O, so its figures leave out both. Each figure is one run. A cost is what the market has charged when all batches are paid, with audits, bought checks and fees, but without the requester's gas.\n\nRows that are marked `without the default confidence` are older: their jobs had 3 % of audits. With the default, audits repeat most of their tasks, so expect about half of those speed-ups.",
    labels: AT_SCALE,
    defaults: Object.keys(AT_SCALE).filter((name) => /^(large_|small_(cost|hour)|speedup_32$)/.test(name)),
  },
  plan: {
    title: "Jobs with default options",
    about:
      "Jobs that the SDK posts on `conun dev` from a program and its inputs alone, without any option. The requester, the chain, storage and two workers share the two cores. For the 5,000 tasks, hashing their 115 MB of inputs on both sides costs about 15 % of the loop's CPU time, deliberate repeats (self-tests, audits and spot checks) 10 %, and RPC, storage and journals most of the rest.",
    labels: {
      ...DEFAULT_JOBS,
      post1m_s: "Uploading a million inputs of 64 bytes to a storage service",
      post1m_mib: "The same: memory of the requester",
      post1m_service_mib: "The same: memory of the service",
    },
    defaults: Object.keys(DEFAULT_JOBS),
  },
  long: {
    title: "Long tasks",
    about:
      "Tasks that are posted on `conun dev` with a budget, by a command that then exits. The overhead is the geometric mean of the slowdowns below, plus the longer hand-over as a share of a segment of two minutes; it leaves out audits. The two sides of a slowdown run one after the other, so changes in the machine's speed distort single rows: a value below 1 is such noise. A hand-over is the median time between two segments' results, less their computation. Confirmations run on the same two cores meanwhile. The numpy task's program has 157 MiB: before posting, the command reads and hashes it as plain and as resumable code, and uploads it to a network that does not have it yet.",
    labels: {
      ...LONG_TASKS,
      c_stencil: "C: stencil",
      c_alignment: "C: sequence alignment",
      c_compression: "C: compression",
      cpp_calls: "C++: calls",
      cpp_containers: "C++: containers",
      javascript: "JavaScript",
      python_floats: "Python: floats",
      python_objects: "Python: objects",
      numpy: "numpy",
    },
    defaults: Object.keys(LONG_TASKS).filter((name) => name.startsWith("plan")),
    grids: [{ about: "Resumable against plain code:", key: "Workload", columns: { "CPU time": "code_*" } }],
  },
  guarantees: {
    title: "Jobs with failing workers",
    about:
      "For the container row, chain, storage, two workers of one thread and `conun job map` are separate processes. The job has two container tasks that wait 20 s. It runs once undisturbed, and once with a worker killed halfway through its task. Both runs are timed from the second claim to the end of the command, with spot checks.\n\nThe long tasks are posted with `--budget` and `--no-wait`, and left to the relay. Workers, contracts and storage are real; segments wait on a virtual clock instead of computing, and their checkpoints have 80 bytes. To save CPU time, blocks are three seconds apart instead of one. The ten workers are idle home PCs of eight threads. One flips a bit in every output, and one forges like `conun dev --forgers`; both ignore challenges, but stay away once the run excludes them. A third is stopped after every tenth segment that it claims, for five minutes. The time runs until the last confirmation. Cost, without gas, and fines are counted when all results are settled, or 16 hours later: results that are still disputed then are left out. Each figure is one run.\n\nThe last three rows have 40 or 1,000 tasks, of 0.05 s or 20 s, beside an owner that forges every tenth result (`scattered`), every tenth batch (`batches`) or its last results (`last`). Two rows run only the product's planner and sampler, and give the worst of these twelve cases, with a standard error of up to 0.06 points. They assume that an honest owner answers every audit, and that one detected forgery corrects all. The third runs the command, three workers of eight threads and the contracts on the virtual clock, for 40 tasks of 20 s and for 1,000 of 0.05 s, and counts the jobs in which a forgery was revealed. So few jobs cannot prove 99 %. No row has owners that collude.",
    labels: {
      dead_container_delay_s: "Delay by a killed container worker, including the 10 s of lost work",
      long_right_share: "20 tasks of 50 segments, with three faulty workers among ten: right results",
      long_time_over_ideal: "The same: time, compared with one uninterrupted thread for each task",
      long_cost_over_single: "The same: cost, compared with computing each segment once",
      long_work_over_single: "The same: workers' thread time, including unpaid duplicates",
      long_forgeries_paid: "The same: forged segments that are paid while the requester is away",
      honest_fined: "The same: fines of the seven honest workers that stay online",
      deep_right_share: "One task of 720 segments of 5 s, with a forger among three workers: right results",
      default_right_share: "One of three owners forges a tenth of its results: entirely right jobs",
      away_right_share: "The same with `--no-wait`, fetched after the results are final",
      away_real_right_share: "The same with real workers",
    },
    defaults: [
      "dead_container_delay_s",
      "long_right_share",
      "long_time_over_ideal",
      "long_cost_over_single",
      "long_work_over_single",
      "long_forgeries_paid",
      "honest_fined",
      "default_right_share",
      "away_right_share",
      "away_real_right_share",
    ],
  },
  lab: {
    title: "A lab beside HyperQueue",
    about:
      "A lab with `--trusted`, one real validator and four workers of four threads, all on one machine, with Podman and crun as root. Tasks are containers that wait. A job is timed from the start of `conun job map` to its end, with the image on the workers. HyperQueue 0.27 runs the same shell commands beforehand, without containers or checks. A figure is the median of three runs, except those of the kill, the share and the log. The kill comes 70 s after the submission. The share counts the tasks that start in the 100 s after the last of four jobs was posted, and the log is followed while those jobs fill the lab. The job that arrives first gets the whole first round, which moves the share by 10 points. Afterwards each user has half.\n\nA job takes about a second to start. Short tasks are limited by the two cores, which all workers and the validator share, so their time and their CPU time vary by up to 60% between virtual machines of the same type. The three checks of the 160 tasks run in the background, where they slow down tasks that compute, but not these tasks, which wait.",
    labels: {
      round_over_hyperqueue: "16 tasks of 10 s: time, compared with HyperQueue",
      untrusted_round_over_hyperqueue: "The same without `--trusted`, on 32 threads, with every task checked",
      short_over_hyperqueue: "400 tasks of 0.2 s: time, compared with HyperQueue",
      over_hyperqueue: "160 tasks of 20 s: time, compared with HyperQueue",
      over_hyperqueue_killed: "The same, with one worker killed in both",
      over_hyperqueue_untrusted: "160 tasks of 20 s without `--trusted`",
      uneven_over_hyperqueue: "32 tasks of 20 s, which take 100 s on one worker: time, compared with HyperQueue",
      task_start_cpu_s: "CPU time of all processes for one more empty task",
      fair_share: "Share of a user with one job, against a user with three",
      log_delay_s: "Longest time from a line being written to `job logs -f`, of 30 lines",
    },
    defaults: [
      "round_over_hyperqueue",
      "short_over_hyperqueue",
      "over_hyperqueue",
      "over_hyperqueue_killed",
      "fair_share",
      "log_delay_s",
    ],
  },
  desktops: {
    title: "Trainings on desktops that come and go",
    about: [
      "The week has 20 tasks of 30 hours on ten desktops of two threads, in a trusted lab whose requester is away. Each desktop is in use for eight hours a day, starting an hour after the previous one, and its worker waits three more minutes. One loses its power every evening until its owner comes. The ideal time shares all idle threads perfectly, and moves tasks at no cost.",
      "The scheduler, its database and the sessions of the machines and the client are real, on a virtual clock and without sockets. The workers around those sessions are simulated, and the tasks wait instead of running in containers. A task needs 30 s to start and saves every ten minutes. The real code copies its state, which has a few bytes, uploads it to a real storage service, and restores it. Transfers take no time. Every result must have each epoch once.",
      "The overhead is that of a real Python task in a lab on one machine, which writes 100 MB after each of twelve epochs: to `/checkpoint`, or to `/tmp`, which is neither copied nor uploaded. It is the ratio of the medians of three runs, by the task's own wall clock.",
    ].join("\n\n"),
    labels: {
      week_over_ideal: "A week of trainings: time, compared with the ideal",
      lost_work_share: "Share of that computing which was repeated",
      checkpoint_overhead: "A task with 100 MB of state: time, compared with no copies",
    },
    defaults: ["week_over_ideal", "lost_work_share", "checkpoint_overhead"],
  },
  windows: {
    title: "The Windows worker under Wine",
    about:
      "A newly started worker computes a job of eight tasks, from the single executable for Windows under Wine 10 and from the one for Linux, in turns. The CPU time runs from the posting to the results. It includes the worker, the start of its task processes, and Wine's own processes. Each figure is a ratio of medians of three jobs. Real Windows has not been measured.",
    labels: {
      windows_over_linux: "C and Python tasks: CPU time, compared with Linux",
      c_over_linux: "The C tasks alone",
      python_over_linux: "The Python tasks alone",
    },
  },
  data: {
    title: "Large files, reruns and images",
    about: [
      "The transfer is one task on a closed network with one validator and one worker, timed from the start of `conun job map` to its end. Its data does not compress. The copy makes the same four hops over TLS with `curl` and nginx, runs the same command, and runs `sha256sum` before each upload and after each download, one step at a time.",
      "Memory is the largest growth of any process of the requester, the validator or the worker, compared with a job of one byte. One job reads the large file and another writes it.",
      "The image has conda-forge's PyTorch for CPUs, and timm and transformers from PyPI. The added package is `tabulate`, and the upload is the size of the image's objects that the image without it lacks.",
      "The eight workers have a lab's default options, and see a job with a new image of eight layers at the same moment. Everything that the validator sends until all have loaded the image is counted.",
    ].join(" "),
    labels: {
      transfer_over_copy: "2 GB in and 2 GB out: time, compared with a plain copy",
      data_rss_mib: "Extra memory of any process, for a file of 0.5 GB or 5 GB",
      rerun_tasks: "Tasks posted after one of 200 inputs has changed, without checks",
      image_origin_copies: "Copies of an image that storage sends to eight workers",
      add_package_mb: "Upload after a small package is added to a PyTorch image",
    },
    defaults: ["transfer_over_copy"],
  },
  workflows: {
    title: "Snakemake workflows",
    about: [
      "The tests are `tests.py` and `tests_using_conda.py` of Snakemake's repository, whose folder `tests` is named by `SNAKEMAKE_TESTS`. They run without the internet, with conda-forge as the only channel, and with the `conda` on the search path. Those count that pass locally, run at least one job and expect no failure; one that is meant for a cluster runs locally too.",
      "Each then runs in a trusted lab with two machines of two threads, with as many jobs at once as it had cores. It gives the expected files if all its assertions hold.",
      "The example aligns 1 GB of reads, with `snakemake --cores 2` and in a trusted lab on the same computer, whose one machine has two threads and has loaded the images. Both must write the same files. The figure compares the medians of three runs, each in a new lab.",
      "Client, server and worker share the two cores with the aligner. They move 6.5 GB over TLS, because every output returns to the client, and use about 70 CPU seconds for it. Hashing and the kernel take 30 of those.",
    ].join(" "),
    labels: {
      workflows_same_share: "Snakemake's test workflows that give the expected files in a lab",
      workflows_silent: "Those that succeed with other files",
      workflows_failed: "Those that fail in another way than by a refusal",
      workflow_over_local: "The example: time in a lab, compared with a local run",
    },
    defaults: ["workflow_over_local"],
  },
  containers: {
    title: "Containers and private jobs",
    about:
      "Jobs in the pool of `conun dev --containers`, with two workers of one thread and Podman as root. Chain, storage, workers and requester share the cores with the tasks. A job's time runs from the start of `conun job map` until it has written all results. Spot checks are off: they repeat at least one task of each member, which would dominate jobs this small. About 6 s of a job are its start and end. The private rows are medians of three pairs of runs, which differ by up to a fifth.",
    labels: {
      container_over_native: "16 tasks of 30 CPU seconds, image cached, compared with the same program on the host",
      container_cpu_over_native:
        "CPU time for the same work in those two runs, which includes the drift of the machine's speed",
      container_start_s: "A task that does nothing, with its image cached",
      edit_upload_kb: "Sent to storage after an edit of a numpy script",
      private_over_public: "A private job compared with a public one, 16 tasks of 10 MB: the slower of these two",
      private_wasm: "The same, WebAssembly",
      private_container: "The same, in containers",
      image_rss_mib: "Extra memory of a CONUN process while a 2 GB image travels",
    },
  },
  chain: {
    title: "Latency on a chain with block times",
    about:
      "How long jobs take, and how many claims workers lose to each other, on a chain that makes blocks at intervals.",
    labels: {
      result_s: "One task: result",
      paid_s: "One task: payment",
      failed_1: "Failed claims, 1 worker",
      failed_4: "Failed claims, 4 workers",
      failed_16: "Failed claims, 16 workers",
      lost_gas_1: "Wasted gas, 1 worker",
      lost_gas_4: "Wasted gas, 4 workers",
      lost_gas_16: "Wasted gas, 16 workers",
    },
  },
};
