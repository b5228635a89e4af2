// Engines that are not this program's children, as in containers of their own. Beside each runs a shell script, and files
// in data/run say what it is to do: NAME.asked holds arguments; the script renames it to NAME.taken while the engine runs,
// ends the engine when NAME.stop is there, and leaves the exit code in NAME.ended.

import { CONSENSUS_FAILURE } from "./output.ts";
import { STOP_MS } from "./process.ts";

/** A shell pattern for the engine's name followed by a line. CometBFT sorts its keys, and JSON escapes quotes in text. */
const FAILED = `'cometbft{"_msg":"${CONSENSUS_FAILURE._msg}",'*'"level":"${CONSENSUS_FAILURE.level}"'*`;

/** For any `sh`, in the member's folder; `$0` is the engine. */
export const ENGINE_SCRIPT = `run=data/run/$0
trap 'over=yes' TERM INT
runs() { kill -0 $engine 2>/dev/null; }
finish() { echo "$1" > "$run.taken" && mv "$run.taken" "$run.ended"; }
[ ! -e "$run.taken" ] || finish 137
until [ "$over" ]; do
  if [ -e "$run.asked" ] && mv "$run.asked" "$run.taken"; then
    set --
    while read -r word; do set -- "$@" "$word"; done < "$run.taken"
    [ -p "$run.out" ] || mkfifo "$run.out"
    "$0" "$@" > "$run.out" 2>&1 &
    engine=$!
    while read -r line; do
      printf '%s\\n' "$line"
      case $0$line in ${FAILED}) kill -9 $engine ;; esac
    done < "$run.out" &
    while runs && [ ! -e "$run.stop" ] && [ ! "$over" ]; do sleep 1; done
    runs && kill $engine
    for _ in $(seq ${STOP_MS / 200}); do runs && sleep 0.2; done
    runs && kill -9 $engine
    wait $engine
    finish $?
  else sleep 1; fi
done`;
