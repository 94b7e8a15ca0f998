# Not a command, but what deploy/local and deploy/vertx share: finds Java, and builds trivet.jar when that is needed.
# Expects $root, the top of the source tree.

# By whatever link somebody came: what runs is found again by the path of its jar.
root=$(cd "$root" && pwd -P)
target=$root/deploy/target
jar=$target/trivet.jar
stamp=$target/built
lock=$target/builder
log=$target/build.log
child=

# For Maven: what tests start compiles as it does for users, unless JAVA_TOOL_OPTIONS says how; others compile less (pom.xml).
as_users_run="-Dtests.java=${JAVA_TOOL_OPTIONS:--XX:TieredStopAtLevel=4}"

find_java() {
  local said major
  java=java
  [ -z "${JAVA_HOME:-}" ] || java=$JAVA_HOME/bin/java
  if ! said=$("$java" -version 2>&1); then
    echo "There is no Java here (tried: $java). Install a JDK, 17 or newer, or set JAVA_HOME to one." >&2
    exit 2
  fi
  # 'openjdk version "17.0.15" ...'; very old ones say "1.8.0".
  major=$(printf '%s\n' "$said" | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' | head -n 1)
  if [ "${major:-0}" -lt 17 ]; then
    echo "This is Java ${major:-of an unknown version} (tried: $java), and Trivet needs 17 or newer." \
      "Install a newer JDK, or set JAVA_HOME to one." >&2
    exit 2
  fi
  archive=$target/java$major.jsa
}

# Built after the last change of a source; a removed one changes its directory.
is_built() {
  local last=$stamp
  [ -f "$jar" ] || return 1
  # Maven by itself leaves no stamp. Ours alone counts: the jar is younger than what was changed while it was built.
  [ -f "$stamp" ] || last=$jar
  [ -z "$(cd "$root" && find pom.xml ./*/pom.xml deploy/*/pom.xml ./*/src/main deploy/*/src/main \
    -newer "$last" 2>/dev/null | head -n 1)" ]
}

# Java makes no use of an archive when any jar has changed since.
is_rehearsed() {
  [ "$archive" -nt "$jar" ] && [ -z "$(find "$target/lib" -name '*.jar' -newer "$archive" | head -n 1)" ]
}

# A process that lives: its number, and what it runs, since a number alone may be a stranger's by now.
identity() {
  # To another account's process kill is not allowed, and ps is not everywhere.
  { kill -0 "$1" || ps -p "$1"; } >/dev/null 2>&1 || return 0
  echo "$1 $(LC_ALL=C ps -ww -o command= -p "$1" 2>/dev/null | head -c 200)"
}

# One at a time: a second waits for the first, and finds its work done.
take_lock() {
  local failure owner said=
  mkdir -p "$target" || exit 2
  # A link, since that is never there without its text: who made it.
  until failure=$(LC_ALL=C ln -s "$(identity $$)" "$lock" 2>&1); do
    if [ "${failure%File exists}" = "$failure" ]; then
      echo "Nothing can be built: $failure" >&2
      exit 2
    fi
    owner=$(readlink "$lock" || :)
    if [ -n "$owner" ] && [ "$(identity "${owner%% *}")" != "$owner" ]; then
      # What a killed build left behind is nobody's.
      rm -f "$lock"
    else
      [ -n "$said" ] || echo "Another build is under way; waiting for its end." >&2
      said=yes
      sleep 1
    fi
  done
  trap 'exit 130' INT TERM HUP
  trap '[ -z "$child" ] || kill "$child" 2>/dev/null || :; rm -f "$lock"' EXIT
}

leave_lock() {
  rm -f "$lock"
  trap - EXIT INT TERM HUP
}

# quietly TEXT COMMAND...: what it says goes to the log.
quietly() {
  local text=$1 begun=$SECONDS code=0
  shift
  [ -t 2 ] || echo "$text ..." >&2
  "$@" >>"$log" 2>&1 </dev/null &
  child=$!
  while kill -0 "$child" 2>/dev/null; do
    # Cut off where the window ends: a line that wraps would be there again each second.
    [ ! -t 2 ] || printf '\r\033[?7l%s ... %d s \033[?7h' "$text" $((SECONDS - begun)) >&2
    sleep 1
  done
  [ ! -t 2 ] || printf '\r\033[K' >&2
  wait "$child" || code=$?
  child=
  return "$code"
}

maven() {
  cd "$root" && exec ./mvnw -B -q -pl deploy -am package -DskipTests
}

# A text as a regular expression that fits it alone.
as_pattern() {
  printf '%s\n' "$1" | sed 's/[][\.*^$+?(){}|]/\\&/g'
}

build() {
  is_built && return
  take_lock
  if ! is_built; then
    if pgrep -f -- "-cp $(as_pattern "$jar") " >/dev/null 2>&1; then
      echo "Sources have changed since the last build, and processes run from that ('deploy/local down' ends a cluster)." \
        "End them first: Java reads its program while it runs." >&2
      exit 2
    fi
    if ! "$java" --list-modules | grep -q '^jdk.compiler'; then
      echo "This Java only runs programs (tried: $java). To build Trivet install a JDK, 17 or newer," \
        "or set JAVA_HOME to one." >&2
      exit 2
    fi
    # As old as the moment before the build: what is changed while it runs is built the next time.
    touch "$stamp.new"
    : >"$log"
    if ! quietly "Building Trivet; the first time takes minutes and a network" maven; then
      tail -n 30 "$log" >&2
      echo "Trivet cannot be built. The above is the end of $log." >&2
      exit 2
    fi
    mv "$stamp.new" "$stamp"
  fi
  leave_lock
}

rehearsal() {
  unset $(compgen -A export TRIVET_)
  exec "$java" -XX:ArchiveClassesAtExit="$archive" -Xlog:cds*=off -XX:+UseSerialGC -cp "$jar" \
    io.vertx.launcher.application.VertxApplication io.trivet.deploy.local.WarmUpVerticle
}

# Half of a node's start is loading classes. Java keeps those of a rehearsal in an archive, which spares most of that.
rehearse() {
  { is_rehearsed || [ ! -w "$target" ]; } && return
  take_lock
  if ! is_rehearsed; then
    rm -f "$archive"
    quietly "Rehearsing, for quicker starts" rehearsal || echo "The rehearsal failed; see $log." >&2
    # Without one, starts take longer, and that is all.
    [ -f "$archive" ] || : >"$archive"
  fi
  leave_lock
}
