import { RESUME_VARIABLE } from "../containers/checkpoints/resume-variable.ts";
import { SENT_VARIABLE } from "../containers/sent-files.ts";
import { MOVING_IN_R } from "./moving.ts";
import { OLDER_WORKER } from "./script-files.ts";

/** Older workers accept links in /out only if they lead into /data. */
export const LINKED_SOURCES = "/data/.script";

/** `set.seed` takes only 31 bits, with which two tasks of a large job would draw the same numbers. */
const SEEDING = `state <- 0
  seed <- Sys.getenv("${RESUME_VARIABLE}", Sys.getenv("CONUN_SEED"))
  for (start in 3 + 7 * 0:9) {
    set.seed(strtoi(substr(seed, start, start + 6), 16L))
    state <- (7 * state + sample.int(2^32 - 1, 624, replace = TRUE)) %% (2^32 - 1)
  }
  assign(".Random.seed", c(.Random.seed[1], 624L, as.integer(state - (2^31 - 1))), globalenv())`;

/** Links stand for the sent files on an older worker, and for `data` if only a task's input names it. */
const LINKING = `entries <- function(folders) setdiff(list.files(folders, all.files = TRUE, no.. = TRUE), basename("${LINKED_SOURCES}"))
  merged <- character()
  link <- function(folders, target) {
    for (name in entries(folders)) {
      found <- Filter(file.exists, file.path(folders, name))
      place <- file.path(target, name)
      if (sum(dir.exists(found)) > 1 && dir.create(place)) {
        link(found, place)
        merged <<- c(merged, place)
      } else file.symlink(found[1], place)
    }
  }
  names_data <- function() {
    text <- c(charToRaw(paste("", commandArgs(TRUE), "", collapse = "")), readBin("/dev/stdin", "raw", 2^20))
    found <- grepRaw("[^[:alnum:]_/.-](\\\\./)?data/[[:alnum:]_.+-]+", text, all = TRUE, value = TRUE)
    any(file.exists(sub(".*data/", "/data/", vapply(found, function(one) rawToChar(one[-1]), ""))))
  }
  count <- length(entries("/data"))
  is_older <- Sys.getenv("${SENT_VARIABLE}") == "links"
  if (is_older) {
    if (count > 0 || length(list.dirs("${LINKED_SOURCES}")) > 1) message("${OLDER_WORKER}")
    link(c("${LINKED_SOURCES}", if (count <= 4096) "/data"), "/out")
    # A folder with nothing but links is no result.
    reg.finalizer(globalenv(), onexit = TRUE, function(...) for (place in merged) {
      if (all(nzchar(Sys.readlink(file.path(place, entries(place)))))) unlink(place, recursive = TRUE)
    })
  }
  if (count > 0 && !file.exists("/out/data") && (is_older || names_data())) file.symlink("/data", "/out/data")`;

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
