# The start of every task's script. task.py appends the job's own lines.
set -euo pipefail
shopt -s globstar dotglob nullglob
# Spot checks compare standard output, and tools print times there.
exec >&2
export TMPDIR=/tmp
mkdir -p /out/outputs /out/logs /out/times

make_parent() { mkdir -p -- "$(dirname -- "$1")"; }

# Inputs are copied, because tar, find, gzip and others treat links differently from files.
copy_input() {
  make_parent "$2"
  cp -RTf -- "$1" "$2"
  chmod -R u+w -- "$2"
}

# set_time PATH SECONDS: tools compare the times of files, such as an index's, and archives record them.
declare -A sent_times=()
set_time() {
  local copy=/out/times/${#sent_times[@]}
  : >"$copy"
  # A rule's own image may lack the command.
  if hash touch 2>/dev/null && touch -h -d "@$2" -- "$1" "$copy" 2>/dev/null; then sent_times[$1]=$copy; fi
}

link_input() {
  make_parent "$2"
  ln -sfT -- "$1" "$2"
}

# File times advance in ticks, so it waits for the next one.
mark_start() {
  echo >/out/times/copied
  until [[ /out/times/start -nt /out/times/copied ]]; do echo >/out/times/start; done
}

is_written() {
  local sent=${sent_times[$1]-${sent_times[$PWD/$1]-}}
  [[ -f $1 && ! -L $1 ]] || return 1
  if [ -n "$sent" ]; then [[ $1 -nt $sent || $1 -ot $sent ]]; else [[ ! $1 -ot /out/times/start ]]; fi
}

append_to_path() { [ ! -d "$1" ] || PATH="$PATH:$1"; }

# note_link OUTPUT FILE: for links.py.
note_link() {
  [ -L "$1" ] || return 0
  local target
  target=$(readlink -- "$1")
  printf %s "${target#/out/root}" >"$2"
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
keepers=()
follow_logs() {
  # Once this process has ended, tail reads the logs a last time and exits.
  sleep infinity &
  keepers+=($!)
  tail -q -n +1 -s 0.1 --pid=$! -F -- "$@" 2>/dev/null &
  followers+=($!)
}

# The task would wait for them, and warn that it has left a process running.
end_followers() {
  [ ${#followers[@]} != 0 ] || return 0
  # A process that has only just been forked may lose another signal.
  { kill -KILL "${keepers[@]}"; wait "${keepers[@]}" "${followers[@]}"; } 2>/dev/null || true
}

return_log() { [ ! -f "$1" ] || cp -- "$1" "$2"; }

return_output() {
  [ -e "$1" ] || { echo "The job did not create its output $1."; exit 1; }
  mv -- "$1" "$2"
}

declare -A expected=()
expect() {
  local path
  for path in "${@:2}"; do expected["$1 $path"]=1; done
}

starts_with_any() {
  local start
  for start in "${@:2}"; do [[ $1 != "$start"* ]] || return 0; done
  return 1
}

# return_undeclared MOST START...: lists the other files that the job has written, and returns the expected ones.
return_undeclared() {
  local path count=0
  for path in **; do
    is_written "$path" && [[ $path != .snakemake/* && $path != *__pycache__/* ]] || continue
    [ -z "${expected["declared $path"]-}" ] || continue
    [ $count != 0 ] || mkdir -p /out/undeclared
    if [ -n "${expected["named $path"]-}" ] || starts_with_any "$path" "${@:2}"; then
      mv -- "$path" /out/undeclared/$count
    fi
    printf '%s\0' "$path" >>/out/undeclared/names
    ((++count < $1)) || break
  done
}

# A failed task returns its files only if they fit into 10 MiB.
shrink_result() {
  rm -rf /out/outputs /out/undeclared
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
  rm -rf root resolved times
  [ "$status" = 0 ] || shrink_result
}
trap finish EXIT
