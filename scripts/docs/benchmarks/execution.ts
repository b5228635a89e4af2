import type { Benchmarks } from "./benchmark.ts";

const PYTHON = {
  python_over_native: "Plain Python against native CPython",
  arrays_over_native: "numpy against native CPython",
  usd_per_native_hour: "Price of an hour of native work",
  map_over_dask: "`conun.map` against Dask: 64 tasks that compute for 0.3 s, engine cached",
  map_s: "The same map on CONUN",
  map_dask_s: "The same map on Dask",
  second_map_first_result_s: "First result of a second map: new function, same numpy imports",
  first_map_first_result_s: "First result of the first map, on workers that lack the numpy engine",
  native_over_dask: "`native=True` against Dask: 200 tasks of 0.5 s, after imports of 4 s",
  native_s: "The same native map on CONUN",
  native_dask_s: "The same native map on Dask",
  native_small_cpu_over_dask: "CPU time of `native=True` against Dask: 200 predictions of 8 ms, same imports",
  native_small_cpu_s: "CPU time of these predictions on CONUN",
  native_small_cpu_dask_s: "CPU time of these predictions on Dask",
  n_body: "N-body simulation",
  ising: "Ising model",
  alignment: "Sequence alignment",
  shortest_paths: "Shortest paths",
  text: "Text processing",
  objects: "Objects",
  integers: "Integer arithmetic",
  option_price: "Option pricing",
  heat: "Heat equation",
  spectra: "Spectra",
};

/** How fast programs run. */
export const EXECUTION: Benchmarks = {
  python: {
    title: "Python against CPython and Dask",
    about:
      "Seven workloads in plain Python and three with numpy, beside the machine's `python3`. Speed compares CPU time after a first task, which compiles. Prices are what a plan for 1,000 tasks expects to pay on `conun dev`, with fees and audits. The maps run on the wall clock, with the requester, the chain, storage and two workers on one machine. A native map (parts `native` and `small`) starts in a new Python process, on a running network whose workers have the layers of Python and scikit-learn, but neither the script's layer nor a warm container. Its trial and spot checks count. Dask's cluster is running too, and on both sides each worker then imports scikit-learn and fits a model. Imports and tasks repeat a prediction until they have used the stated CPU time. CPU time is that of all processes during the map, including Podman and the containers.",
    labels: PYTHON,
    defaults: [
      "usd_per_native_hour",
      "map_over_dask",
      "map_s",
      "second_map_first_result_s",
      "first_map_first_result_s",
      "native_over_dask",
      "native_s",
      "native_small_cpu_over_dask",
      "native_small_cpu_s",
    ],
    grids: [
      {
        about: "Plain Python:",
        key: "Workload",
        columns: { "CPU time": "*_time", "Price of a native hour": "*_usd" },
      },
      { about: "numpy:", key: "Workload", columns: { "Price of a native hour": "*_usd" } },
    ],
  },
  programs: {
    title: "C, C++ and numpy programs",
    about:
      "Programs as workers run them, with metering, compared with a native build and with plain (unmetered) WebAssembly. Lower is faster.",
    labels: {
      median_to_native: "C programs against native builds, median",
      median_to_plain: "C programs against plain WebAssembly, median",
      worst_replay: "Slowest replay of a C program in a dispute",
      exceptions_slowdown: "C++ with lowered exceptions, against the engine's own exceptions",
      exceptions_calls: "C++: calls",
      exceptions_streams: "C++: streams",
      exceptions_containers: "C++: containers",
      exceptions_patterns: "C++: patterns",
      exceptions_throws: "C++: throwing exceptions",
      numpy_over_native: "numpy and pandas against native Python",
      numpy_monte_carlo: "numpy: Monte Carlo",
      numpy_backtest: "numpy: backtest",
      numpy_groups: "numpy: grouping",
      numpy_matrices: "numpy: matrices",
    },
    grids: [
      {
        about: "Each C program. PolyBench and CoreMark need their sources: add `--polybench FOLDER --coremark FOLDER`.",
        key: "Program",
        columns: { "Against native": "*", "Against plain WebAssembly": "*_plain", "Replay in a dispute": "*_replay" },
      },
    ],
  },
  vm: {
    title: "Metering overhead",
    about:
      "Small kernels as workers run them, and as portable pinned modules, compared with plain (unmetered) WebAssembly. Lower is faster.",
    labels: {
      metering_geomean: "As workers run them, geometric mean",
      metering_worst: "As workers run them, worst kernel",
      pinned_geomean: "Pinned modules, geometric mean",
      pinned_worst: "Pinned modules, worst kernel",
      task_overhead_ms: "Overhead of one task",
      task_overhead_p99_ms: "Overhead of one task, 99th percentile",
      hash_1m_inputs_s: "Hashing a million inputs of 64 bytes",
      instruction_median_ns: "Time per metered step, median instruction",
      instruction_worst: "Time per metered step, slowest instruction",
      load_beyond_caches: "Time per metered step, loads that miss every cache",
    },
    grids: [
      {
        about: "Each kernel:",
        key: "Kernel",
        columns: { "Plain WebAssembly": "plain_*", "As workers run it": "native_*", Pinned: "pinned_*" },
      },
    ],
  },
  starts: {
    title: "Task start-up",
    about: "The time before a script's first line runs, in a worker process that has run the program before.",
    labels: { javascript: "JavaScript", python: "Python", ruby: "Ruby", files: "Extra time for bundled files" },
  },
  start: {
    title: "Script engine start-up",
    about: "The steps that a nearly empty script is charged, and the time that a worker needs to prepare an engine.",
    labels: {
      js_start_msteps: "JavaScript",
      python_start_msteps: "Python",
      numpy_start_msteps: "Python with numpy",
      pandas_start_msteps: "Python with pandas",
      ready_s: "First pandas task after a worker restarts",
      pin_s: "Pinning and compiling the pandas engine with an empty cache: time",
      pin_mib: "The same: peak memory",
    },
  },
  browser: {
    title: "Tasks in a browser",
    about:
      "The speed of the web app's worker in Chromium, relative to Node. Higher is faster. No real phone was measured.",
    labels: { browser: "Chromium", slowed: "Simulated phone" },
    grids: [
      {
        about: "Each program:",
        key: "Program",
        columns: { "Time in Node": "node_*", Chromium: "browser_*", "Simulated phone": "slowed_*" },
      },
    ],
  },
  machine: {
    title: "Dispute machine",
    about:
      'The interpreters that replay a task in a dispute, and the one-step verifier on chain. "Native" is a worker\'s normal execution.',
    labels: {
      interpreter_msteps_s: "Fast interpreter, geometric mean",
      native_over_interpreter: "Replay time, geometric mean",
      native_over_interpreter_worst: "Replay time, worst kernel",
      reference_msteps_s: "Reference interpreter, geometric mean",
      root_mib_s: "Hashing memory",
      steps_per_wasm_op: "Machine steps per WebAssembly instruction",
      meter_slack: "Metered steps per machine step",
      lower_ms_per_mib: "Lowering 1 MiB of code",
      step_gas_median: "One-step proof, median",
      step_gas_max: "One-step proof, maximum",
      step_gas_floor_median: "With a calldata floor, median",
      step_gas_floor_max: "With a calldata floor, maximum",
      step_gas_full_median: "With the largest state, median",
      step_gas_full_max: "With the largest state, maximum",
      tape_bytes_median: "Proof size, median",
      tape_bytes_max: "Proof size, maximum",
      tape_bytes_full_max: "Proof size with the largest state",
      verifier_bytes: "Verifier's bytecode",
      verifier_lines: "Verifier's source code",
      verifier_lines_all: "Verifier's source files",
    },
    grids: [
      {
        about: "Each kernel:",
        key: "Kernel",
        columns: {
          "Fast interpreter": "interpreter_*",
          "Replay time": "native_over_interpreter_*",
          "Reference interpreter": "msteps_s_*",
          "Steps per instruction": "steps_per_wasm_op_*",
          "Metered steps": "meter_slack_*",
        },
      },
    ],
  },
};
