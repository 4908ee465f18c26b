/** Lists the IDs of the enclosing runs, innermost first. Even detached descendants inherit it. */
export const RUNS_VARIABLE = "HOLDFAST_COMMAND_IDS";

/** An argument of every watchdog. The parent of a process that has it is a `holdfast run`. */
export const WATCHDOG_NAME = "holdfast-watchdog";

const SEARCH_S_MAX = 5;

/**
 * An awk program that reads the process table and prints `PID/START` for each of the command's processes. The start time
 * guards against PID reuse. Parents are first, so that a script is signalled before its current step ends. A line of
 * input comes from /proc/PID/stat or from `ps`, which shows no session ID on macOS, but marks the leader of a session.
 */
const DESCENDANTS = String.raw`
function lists(list, item) { return index(" " list " ", " " item " ") }
function show(pid) {
  if (shown[pid]++) return
  if (parent[pid] in work) show(parent[pid])
  print name[pid]
}
{ has_proc = sub(/\/stat:.*\) /, " "); start = has_proc ? $21 : $5 $6 $7 $8 $9 }
lists(watchdogs, $1) { nested[$3] = 1 }
{ in_own_session = session != "" && has_proc && $5 == lead }
session != "" && !in_own_session && (has_proc ? $5 != session : $2 ~ /s/) { next }
$2 !~ /^[ZX]/ {
  parent[$1] = $3
  group_of[$1] = $4
  name[$1] = $1 "/" start
  if ($1 == target || "-" $4 == target || lists(marked, $1) || lists(known, name[$1])) work[$1] = 1
  if (in_own_session) work[$1] = 1
}
END {
  do {
    more = 0
    for (pid in parent)
      if (!(pid in work) && !(parent[pid] in nested) && (parent[pid] in work || group_of[pid] in work))
        more = work[pid] = 1
  } while (more)
  if (NR == 0) exit 1
  for (pid in work) show(pid)
}`;

/**
 * Defines two shell functions that store the command's live processes in `found`: `look_for_all`, and `look_for_own`,
 * which skips the commands of nested runs if /proc is available.
 *
 * A search starts from `target`, from the processes of earlier searches and, with /proc, from processes that have the run
 * ID in their environment. It adds their children and the groups that they lead. Without awk, or with neither /proc nor
 * `ps`, it finds only the starting points.
 *
 * Inputs: `proc` (the path of /proc), `id` (the run ID), `lead` (the command's PID), `target` (that PID, or its negated
 * process group ID) and `session`. If `session` is not empty, the search stays in that session, except that it finds
 * every member of a session that the command leads.
 */
export const PROCESS_SEARCH: string = `
found= all= own=

# Prints the PIDs whose file $1 in /proc contains $2. The file cannot be read while its process hangs in the kernel.
having() {
  # Some minimal greps reject -z, but treat NUL as a line end anyway.
  if echo a | grep -qz a; then by_zero=-z; else by_zero=-s; fi
  echo $(timeout -s KILL ${SEARCH_S_MAX} grep "$by_zero" -lsF -e "$2" "$proc"/[0-9]*/"$1" | tr -dc '0-9\\n')
}

process_table() {
  if [ -r "$proc/self/stat" ]; then
    cd "$proc" && grep -s '' [0-9]*/stat
  else
    ps -A -o pid= -o stat= -o ppid= -o pgid= -o lstart=
  fi
}

# A PID 1 that reaps no orphans leaves a group of zombies, which still accepts signals.
is_zombie_group() {
  case $1 in -*) ;; *) return 1 ;; esac
  grep -qs ") [^ZX] [0-9]* \${1#-} " "$proc"/[0-9]*/stat
  # Any other status means that a member is alive, or that a file could not be read.
  [ $? = 1 ]
}

# Arguments: the text in the environment, the known processes, and the watchdogs of the runs to skip.
look() {
  marked=$(having environ "$1")
  found=$(process_table |
    awk -v target="$target" -v lead="$lead" -v session="$session" \\
      -v marked="$marked" -v known="$(echo $2)" -v watchdogs="$3" '${DESCENDANTS}')
  status=$?
  # Once the process or group is gone, its ID can be reused. With "-s 0", dash needs a "--", and BusyBox rejects it.
  kill -0 "$target" || target=
  [ "$status" != 0 ] || return 0
  [ -z "$session" ] || marked=
  if is_zombie_group "$target"; then found=$marked; else found=$(echo $marked $target); fi
}

look_for_all() {
  look "$id" "$all $own" ''
  all=$found
}

look_for_own() {
  look "${RUNS_VARIABLE}=$id" "$own" "$(having cmdline ${WATCHDOG_NAME})"
  own=$found
}
`;
