// Bash words a missing `./tool` like a missing file, and as `sh` it does not report a killed command. Their exit codes tell.
// An ERR trap sees those codes, except where the script tests them, as with `||` or `if`.

export const TRAP_FILE = "/etc/failed-commands.sh";

/**
 * Its lines are among those that fail a task. A script with `set -e` ends by itself, and `wait` and `timeout` return such codes on
 * purpose. The `bash -c` of another program gets no trap: that program sees the exit code, and expects the command to replace the shell.
 */
export const TRAP: string = String.raw`conun_report_failure() {
  [[ $- == *e* || " $3 " == *[^[:alnum:]_.-]@(wait|timeout)\ * ]] && return
  case $1 in
    127) echo "$0: line $2: $3: command not found" ;;
    134 | 137 | 139) echo "conun: signal $(($1 - 128)) has ended the command in line $2 of $0: $3" ;;
  esac >&2
}
[[ $- == *c* && $PPID != 1 ]] || trap 'conun_report_failure $? $LINENO "$BASH_COMMAND" "$_"' ERR
`;

/** For the script whose arguments are the task's command. As `sh`, Bash reads no start-up file. */
export const LOAD_TRAP: string = `[[ -v BASH_ENV ]] || export BASH_ENV=${TRAP_FILE}
[[ $1 =~ ^(/usr)?(/bin/)?sh$ && $2 == -c && $3 != -* ]] && set -- "$1" -c ". ${TRAP_FILE}; $3" "\${@:4}"`;
