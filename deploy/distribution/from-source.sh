# Functions that the scripts in deploy/ share: find Java, and build trivet.jar if it is out of date.
# Set $root to the top of the source tree before you source this file.

# Resolve symbolic links, because running processes are recognized by the path of the jar.
root=$(cd "$root" && pwd -P)
target=$root/deploy/target
jar=$target/trivet.jar
stamp=$target/built
lock=$target/builder
log=$target/build.log
child=

# A Maven option that gives JVMs started by tests full JIT compilation, as in production. pom.xml limits it by default.
as_users_run="-Dtests.java=${JAVA_TOOL_OPTIONS:--XX:TieredStopAtLevel=4}"

find_java() {
  local version major
  java=java
  [ -z "${JAVA_HOME:-}" ] || java=$JAVA_HOME/bin/java
  if ! version=$("$java" -version 2>&1); then
    echo "Cannot run Java (tried: $java). Install JDK 17 or newer, or point JAVA_HOME to it." >&2
    exit 2
  fi
  # Matches both 'version "17.0.15"' and the old form 'version "1.8.0"'.
  major=$(printf '%s\n' "$version" | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' | head -n 1)
  if [ "${major:-0}" -lt 17 ]; then
    echo "Trivet needs Java 17 or newer, but the version of $java is ${major:-unknown}." \
      "Install a newer JDK, or point JAVA_HOME to it." >&2
    exit 2
  fi
  archive=$target/java$major.jsa
}

# Succeeds if no source is newer than the last build. Deleting a source updates its directory's timestamp.
is_built() {
  local last=$stamp
  [ -f "$jar" ] || return 1
  # Prefer the stamp: the jar's timestamp would hide edits made during the build. A plain Maven run leaves no stamp.
  [ -f "$stamp" ] || last=$jar
  [ -z "$(cd "$root" && find pom.xml ./*/pom.xml deploy/*/pom.xml ./*/src/main deploy/*/src/main \
    -newer "$last" 2>/dev/null | head -n 1)" ]
}

# Java ignores a class archive if any jar has changed since it was created.
has_class_archive() {
  [ "$archive" -nt "$jar" ] && [ -z "$(find "$target/lib" -name '*.jar' -newer "$archive" | head -n 1)" ]
}

# Prints the PID and command line of a live process. The command line guards against a reused PID.
identity() {
  # Try both: kill fails for another user's process, and ps is not always installed.
  { kill -0 "$1" || ps -p "$1"; } >/dev/null 2>&1 || return 0
  echo "$1 $(LC_ALL=C ps -ww -o command= -p "$1" 2>/dev/null | head -c 200)"
}

# Allows only one build at a time.
take_lock() {
  local failure owner announced=
  mkdir -p "$target" || exit 2
  # A symbolic link creates the lock and records its owner in one atomic step.
  until failure=$(LC_ALL=C ln -s "$(identity $$)" "$lock" 2>&1); do
    if [ "${failure%File exists}" = "$failure" ]; then
      echo "Cannot create the build lock: $failure" >&2
      exit 2
    fi
    owner=$(readlink "$lock" || :)
    if [ -n "$owner" ] && [ "$(identity "${owner%% *}")" != "$owner" ]; then
      # The owner was killed and left a stale lock.
      rm -f "$lock"
    else
      [ -n "$announced" ] || echo "Waiting for another build to finish." >&2
      announced=yes
      sleep 1
    fi
  done
  trap 'exit 130' INT TERM HUP
  trap '[ -z "$child" ] || kill "$child" 2>/dev/null || :; rm -f "$lock"' EXIT
}

release_lock() {
  rm -f "$lock"
  trap - EXIT INT TERM HUP
}

# quietly TEXT COMMAND...: shows TEXT with a timer, and sends the command's output to the build log.
quietly() {
  local text=$1 started=$SECONDS code=0
  shift
  [ -t 2 ] || echo "$text ..." >&2
  "$@" >>"$log" 2>&1 </dev/null &
  child=$!
  while kill -0 "$child" 2>/dev/null; do
    # Turn off wrapping, because a wrapped line cannot be overwritten.
    [ ! -t 2 ] || printf '\r\033[?7l%s ... %d s \033[?7h' "$text" $((SECONDS - started)) >&2
    sleep 1
  done
  [ ! -t 2 ] || printf '\r\033[K' >&2
  wait "$child" || code=$?
  child=
  return "$code"
}

maven() {
  cd "$root" && exec ./mvnw -B -q -pl "$1" -am package -DskipTests
}

# Escapes a text for use in a regular expression.
as_pattern() {
  printf '%s\n' "$1" | sed 's/[][\.*^$+?(){}|]/\\&/g'
}

# build_module MODULE STAMP: the caller must hold the lock.
build_module() {
  local module=$1 stamp=$2
  if ! "$java" --list-modules | grep -q '^jdk.compiler'; then
    echo "Cannot build Trivet: $java has no compiler. Install JDK 17 or newer," \
      "or point JAVA_HOME to it." >&2
    exit 2
  fi
  # Take the timestamp before the build, so that edits during the build trigger another one.
  touch "$stamp.new"
  : >"$log"
  if ! quietly "Building Trivet (the first build needs a network and a few minutes)" maven "$module"; then
    tail -n 30 "$log" >&2
    echo "The build failed. The full output is in $log." >&2
    exit 2
  fi
  mv "$stamp.new" "$stamp"
}

build() {
  is_built && return
  take_lock
  if ! is_built; then
    if pgrep -f -- "-cp $(as_pattern "$jar") " >/dev/null 2>&1; then
      echo "Cannot rebuild the changed sources while Trivet is running from the previous build." \
        "Stop it first, for example with 'deploy/local down'." >&2
      exit 2
    fi
    build_module deploy "$stamp"
  fi
  release_lock
}

warm_up() {
  unset $(compgen -A export TRIVET_)
  exec "$java" -XX:ArchiveClassesAtExit="$archive" -Xlog:cds*=off -XX:+UseSerialGC -cp "$jar" \
    io.trivet.local.NodeMain io.trivet.local.ClassArchiveVerticle
}

# A node spends half of its startup loading classes. A class data sharing archive saves most of that time.
build_class_archive() {
  { has_class_archive || [ ! -w "$target" ]; } && return
  take_lock
  if ! has_class_archive; then
    rm -f "$archive"
    quietly "Optimizing startup time" warm_up ||
      echo "Could not optimize the startup time. Trivet still works. See $log." >&2
    # The archive is optional. An empty file prevents another attempt at every start.
    [ -f "$archive" ] || : >"$archive"
  fi
  release_lock
}
