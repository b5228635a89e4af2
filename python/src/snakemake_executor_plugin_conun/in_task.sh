# The start of every task's script. task.py appends the job's own lines.
set -euo pipefail
shopt -s globstar dotglob nullglob
# Spot checks compare standard output, and tools print times there.
exec >&2
export TMPDIR=/tmp

# begin FOLDER...: creates the folders together. Starting programs takes most of a short job's time.
begin() {
  local paths=(/out/outputs /out/logs /out/times "$@")
  in_batches mkdir -p --
  echo >/out/times/begun
}

make_parent() {
  local path=${1%/}
  [[ $path != ?*/* || -d ${path%/*} ]] || mkdir -p -- "${path%/*}"
}

# Inputs are copied, because tar, find, gzip and others treat links differently from files.
copy_input() {
  make_parent "$2"
  if [[ -f $1 && ! -x $1 ]]; then
    # An existing file keeps its mode.
    : >"$2"
    cp -Tf -- "$1" "$2"
  else
    cp -RTf -- "$1" "$2"
    chmod -R u+w -- "$2"
  fi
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
declare -A at_start=()
mark_start() {
  local path
  for path in /out/root/**; do at_start[$path]=1; done
  echo >/out/times/copied
  until [[ /out/times/start -nt /out/times/copied ]]; do echo >/out/times/start; done
}

# A file may get an old time from tar, mv or cp.
is_written() {
  local sent=${sent_times[$1]-}
  [ -f "$1" ] || return 1
  [ -n "${at_start[$1]-}" ] || return 0
  [ ! -L "$1" ] || return 1
  if [ -n "$sent" ]; then
    [[ $1 -nt $sent || $1 -ot $sent ]]
  else
    [[ ! $1 -ot /out/times/start || $1 -ot /out/times/begun ]]
  fi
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
  local path
  for path in "$1" "$1"/**; do
    if [ -L "$path" ]; then
      cp -RL -- "$path" /out/resolved
      rm -- "$path"
      mv -- /out/resolved "$path"
    fi
  done
}

# `conun job logs` shows only standard error while a task runs.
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

return_incomplete() { [ ! -e "$1" ] || { resolve_links "$1" && mv -- "$1" "$2"; } || true; }

return_output() {
  [ -e "$1" ] || { echo "The job did not create its output $1."; exit 1; }
  mv -- "$1" "$2"
}

# in_batches COMMAND...: runs it on all of `paths`, which may be too many for one command line.
in_batches() {
  local start
  for ((start = 0; start < ${#paths[@]}; start += 500)); do "$@" "${paths[@]:start:500}" 2>/dev/null || true; done
}

# return_undeclared DECLARED...: leaves only the other files and folders that the job has written.
return_undeclared() {
  [ ${#at_start[@]} != 0 ] || return 0
  local path paths=() folders=() has_others=
  local -A above_declared=()
  for path; do
    while path=${path%/*} && [ -n "$path" ]; do above_declared[$path]=1; done
  done
  for path in /out/root/**; do
    if [[ -d $path && ! -L $path ]]; then
      [ -z "${at_start[$path]-}" ] || folders+=("$path")
      [ -n "${at_start[$path]-}${above_declared[$path]-}" ] || has_others=1
    elif ! is_written "$path" || [[ $path == "$PWD"/.snakemake/* ]]; then
      paths+=("$path")
    else
      has_others=1
      if [ -L "$path" ]; then
        resolve_links "$path"
      elif [ -n "${at_start[$path]-}" ]; then
        printf '%s\0' "${path#/out/root}" >>/out/undeclared-received
      fi
    fi
  done
  [ -n "$has_others" ] || return 0
  in_batches rm -f --
  rm -rf -- "$@" "$PWD/.snakemake"
  paths=()
  for ((path = ${#folders[@]} - 1; path >= 0; path--)); do paths+=("${folders[path]}"); done
  cd /out
  in_batches rmdir --
  [ ! -d root ] || mv root undeclared
}

finish() {
  end_followers
  chmod -R u+rwX /out/root
  return_files
  cd /out
  rm -rf root resolved times
}
trap finish EXIT
