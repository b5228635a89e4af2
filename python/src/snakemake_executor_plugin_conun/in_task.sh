# The start of every task's script. task.py appends the job's own lines.
set -euo pipefail
shopt -s globstar dotglob nullglob
# Spot checks compare standard output, and tools print times there.
exec >&2
export TMPDIR=/tmp
mkdir -p /out/outputs /out/logs

make_parent() { mkdir -p -- "$(dirname -- "$1")"; }

# Inputs are copied, because tar, find, gzip and others treat links differently from files.
copy_input() {
  make_parent "$2"
  cp -RTf -- "$1" "$2"
  chmod -R u+w -- "$2"
}

# A result cannot contain links.
resolve_links() {
  for path in "$1" "$1"/**; do
    if [ -L "$path" ]; then
      cp -RL -- "$path" /out/resolved
      rm -- "$path"
      mv -- /out/resolved "$path"
    fi
  done
}

# A task that exceeds a limit returns no files, only the end of its standard error.
followers=()
follow_logs() {
  tail -q -n +1 -F -- "$@" 2>/dev/null &
  followers+=($!)
}

# The task would wait for them, and warn that it has left a process running.
end_followers() {
  [ ${#followers[@]} != 0 ] || return 0
  # They get a moment for the last lines.
  sleep 0.1
  kill "${followers[@]}" 2>/dev/null || true
  wait "${followers[@]}" 2>/dev/null || true
}

return_log() { [ ! -f "$1" ] || cp -- "$1" "$2"; }

return_output() {
  [ -e "$1" ] || { echo "The job did not create its output $1."; exit 1; }
  mv -- "$1" "$2"
}

# A failed task returns its files only if they fit into 10 MiB.
shrink_result() {
  rm -rf /out/outputs
  local logs=(/out/logs/*)
  for log in "${logs[@]}"; do
    tail -c $((8000000 / ${#logs[@]})) "$log" >/tmp/log-end && mv /tmp/log-end "$log"
  done
}

finish() {
  local status=$?
  end_followers
  return_logs
  cd /out
  chmod -R u+rwX root
  rm -rf root resolved
  [ "$status" = 0 ] || shrink_result
}
trap finish EXIT
