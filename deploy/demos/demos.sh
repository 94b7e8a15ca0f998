# One function for each demo of deploy/demo, which sets $name, $kind and $yes.
# shellcheck shell=bash disable=SC2154

# ---------------------------------------------------------------- faults

# show_fault OPERATION TARGET TEXT: sends requests before and after the operation.
show_fault() {
  echo "Before:"
  show_requests 2
  change_cluster "$1" "$2"
  echo "$3"
  show_requests 3
}

demo_pause() {
  case $kind in
    pg) pause_database ;;
    c) pause_controller ;;
    *) pause_worker ;;
  esac
}

pause_worker() {
  target=${name:-$(leader)}
  require_no_other_fault "$target" paused unpause
  show_fault pause "$target" \
    "$target is paused. The first requests wait for the failover, and later requests run at normal speed:"
  cat <<END
Inspect:   $(status_command)
           $curl $(url "$(gateway)")/v1/cluster     # $target is SUSPECT after 2 s, DOWN after 6 s
Undo:      $0 unpause $target
END
}

pause_database() {
  target=${name:-$(leader)}
  target=${target/#w/pg}
  require_no_other_fault "$target" paused unpause
  show_fault pause "$target" \
    "$target is paused. Its worker stops leading as soon as a commit takes too long (STALL_LIMIT, 300 ms):"
  cat <<END
Inspect:   $curl $(url "w${target#pg}")/health/ready     # shows why the worker is not ready
           $curl $(url "w${target#pg}")/v1/kv/$key     # the worker still forwards requests
Undo:      $0 unpause $target
END
}

pause_controller() {
  target=${name:-c1}
  if [ "$(state "$target")" = paused ]; then
    echo "$target is already paused. Run '$0 unpause $target' to undo that."
    return
  fi
  show_fault pause "$target" "$target is paused. Requests to its port hang, but the workers still respond:"
  cat <<END
Inspect:   $curl -X POST $(url "$(gateway)")/v1/rebalance     # admin commands need a controller
Undo:      $0 unpause $target
END
}

demo_kill() {
  target=${name:-$(leader)}
  require_no_other_fault "$target" down start
  show_fault kill_service "$target" "Killed $target:"
  cat <<END
Inspect:   $(status_command)
           $(log_command "$target")
Undo:      $0 start $target
END
}

demo_isolate() {
  require_isolation_support
  target=${name:-$(leader)}
  require_no_other_fault "$target" isolated rejoin
  show_fault isolate_service "$target" "$target is cut off:"
  cat <<END
Inspect:   $(log_command "$target")
Undo:      $0 rejoin $target
END
}

# ---------------------------------------------------------------- repairs

# show_repair PREFIX_REGEX FAULT_STATE OPERATION PAST_TENSE: undoes a fault, and shows that the worker catches up.
show_repair() {
  local node
  target=${name:-$(in_state "$1" "$2" | head -n 1)}
  if [ -z "$target" ] || [ "$(state "$target")" != "$2" ]; then
    echo "${target:-Nothing} is ${target:+not }$2. The cluster is unchanged."
    return
  fi
  change_cluster "$3" "$target"
  echo "$4 $target."
  node=${target/#pg/w}
  await_ready "$node"
  show_requests 2
  if [[ $node = w* ]]; then
    echo "The latest write, read from the replica on $node:"
    await_local_value "$node"
  fi
}

demo_unpause() {
  show_repair "${kind:-(w|pg|c)}" paused unpause Resumed
}

demo_start() {
  show_repair w down start_service Started
}

demo_rejoin() {
  require_isolation_support
  show_repair w isolated rejoin_service Reconnected
}

# ---------------------------------------------------------------- linked sites

demo_cut() {
  change_link cut
  echo "Write the key shared/plum at two sites. Then run: $0 reconnect"
}

demo_reconnect() {
  change_link reconnect
  echo "Inspect:   $curl '$(url c1 | head -n 1)/v1/kv/shared/plum?versions'"
}

# ---------------------------------------------------------------- resizing

demo_add() {
  target=$(extra_worker)
  if [ -n "$target" ]; then
    echo "$target has already been added. '$0 remove' removes it."
    return
  fi
  echo "Before:"
  show_requests 2
  change_cluster add
  target=$(workers | tail -n 1)
  await_ready "$target"
  await_rebalance "$target"
  echo "$target holds $(replica_count "$target") replicas now."
  show_requests 2
  cat <<END
Inspect:   $curl $(url "$target")/v1/workers/$target
Undo:      $0 remove
END
}

demo_remove() {
  target=$(extra_worker)
  if [ -z "$target" ]; then
    echo "Nothing to do: the cluster has no extra worker. '$0 add' adds one."
    return
  fi
  echo "Before:"
  show_requests 2
  change_cluster remove "$target"
  echo "Removed $target and deleted its database."
  show_requests 2
}

# ---------------------------------------------------------------- the tour

# step TEXT [DEMO UNDO]
step() {
  local words
  number=$((number + 1))
  printf '\n%s/6  %s\n' "$number" "$1"
  [ -n "$yes" ] || read -r -p "     Press Enter to continue or Ctrl-C to quit. " _ ||
    fail "Cannot read from standard input. Use --yes to run without prompts."
  shift
  for words in "$@"; do
    printf '\n$ %s\n' "$0 $words"
    # shellcheck disable=SC2086
    "$BASH" "$0" $words --on "$on" ${data:+--data "$data"}
  done
}

demo_tour() {
  number=0
  step "The leader of the demo key is paused." "pause worker" "unpause worker"
  step "The leader's database is paused." "pause database" "unpause database"
  step "A worker crashes." kill start
  step "The only controller is paused." "pause controller" "unpause controller"
  if [ "$on" = compose ]; then
    step "A worker loses its network." isolate rejoin
  else
    step "A worker loses its network. Skipped: this step needs Docker Compose."
  fi
  # The user may have added a worker during the tour.
  refresh_services
  if [ "$(workers | wc -l)" -eq 4 ]; then
    step "A worker is added and removed." add remove
  else
    step "A worker is added and removed. Skipped to protect your workers: this step needs exactly four."
  fi
  printf '\nThe tour is complete. Every write was read back through another node, and all faults are undone.\n'
}
