import { RESUME_VARIABLE } from "../containers/checkpoints/resume-variable.ts";
import { MOVING_IN_R } from "./moving.ts";

/** `set.seed` takes only 31 bits, with which two tasks of a large job would draw the same numbers. */
const SEEDING = `state <- 0
  seed <- Sys.getenv("${RESUME_VARIABLE}", Sys.getenv("CONUN_SEED"))
  for (start in 3 + 7 * 0:9) {
    set.seed(strtoi(substr(seed, start, start + 6), 16L))
    state <- (7 * state + sample.int(2^32 - 1, 624, replace = TRUE)) %% (2^32 - 1)
  }
  assign(".Random.seed", c(.Random.seed[1], 624L, as.integer(state - (2^31 - 1))), globalenv())`;

/** A link stands for `data` if only a task's input names it. */
const LINKING = `names_data <- function() {
    text <- c(charToRaw(paste("", commandArgs(TRUE), "", collapse = "")), readBin("/dev/stdin", "raw", 2^20))
    found <- grepRaw("[^[:alnum:]_/.-](\\\\./)?data/[[:alnum:]_.+-]+", text, all = TRUE, value = TRUE)
    any(file.exists(sub(".*data/", "/data/", vapply(found, function(one) rawToChar(one[-1]), ""))))
  }
  has_data <- length(list.files("/data", all.files = TRUE, no.. = TRUE)) > 0
  if (has_data && !file.exists("/out/data") && names_data()) file.symlink("/data", "/out/data")`;

/** `detectCores` reads the machine's list of processors, and no variable. */
const COUNTING = `if (nzchar(Sys.getenv("MC_CORES"))) setHook(packageEvent("parallel", "onLoad"), function(...) {
  count <- as.integer(Sys.getenv("MC_CORES"))
  space <- asNamespace("parallel")
  unlockBinding("detectCores", space)
  assign("detectCores", function(...) count, space)
  lockBinding("detectCores", space)
})`;

/** The profile of an R script's image. The R processes that the script starts are not seeded, and make no links. */
export const R_STARTUP: string = `${COUNTING}
${MOVING_IN_R}
if (Sys.getenv("CONUN_R_STARTED") == "") local({
  Sys.setenv(CONUN_R_STARTED = "1")
  ${SEEDING}
  ${LINKING}
  invisible()
})
`;
