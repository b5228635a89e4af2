// Engines that are not this program's children, as in containers of their own. Beside each runs a shell script, and files
// in data/run say what it is to do: NAME.asked holds arguments; the script renames it to NAME.taken while the engine runs,
// ends the engine when NAME.stop is there, and leaves the exit code in NAME.ended.

/** For any `sh`, in the member's folder; `$0` is the engine. */
export const ENGINE_SCRIPT = `run=data/run/$0
trap 'over=yes' TERM INT
finish() { echo "$1" > "$run.taken" && mv "$run.taken" "$run.ended"; }
[ ! -e "$run.taken" ] || finish 137
until [ "$over" ]; do
  if [ -e "$run.asked" ] && mv "$run.asked" "$run.taken"; then
    set --
    while read -r word; do set -- "$@" "$word"; done < "$run.taken"
    "$0" "$@" &
    while kill -0 $! 2>/dev/null && [ ! -e "$run.stop" ] && [ ! "$over" ]; do sleep 1; done
    kill $! 2>/dev/null
    wait $!
    finish $?
  else sleep 1; fi
done`;
