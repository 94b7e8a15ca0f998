# Builds a module if its sources have changed. The scripts in deploy/ and testing/ source this file, after they have set
# $root to the top of the source tree.
# shellcheck shell=bash

# Resolve symbolic links, because running processes are recognized by the path of their jar.
root=$(cd "$root" && pwd -P)
target=$root/deploy/distribution/target
installation=$target/trivet
# No module owns this directory, so "./mvnw clean" leaves it alone.
copies=$root/deploy/target
lock=$target/builder
log=$target/build.log
child=

find_java() {
  local version major
  java=java
  [ -z "${JAVA_HOME:-}" ] || java=$JAVA_HOME/bin/java
  if ! version=$("$java" -version 2>&1); then
    echo "Cannot run Java (tried: $java). Install JDK 25 or newer, or point JAVA_HOME to it." >&2
    exit 2
  fi
  # Matches both 'version "25.0.3"' and the old form 'version "1.8.0"'.
  major=$(printf '%s\n' "$version" | sed -n 's/.* version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' | head -n 1)
  if [ "${major:-0}" -lt 25 ]; then
    echo "Trivet needs Java 25 or newer, but the version of $java is ${major:-unknown}." \
      "Install a newer JDK, or point JAVA_HOME to it." >&2
    exit 2
  fi
}

# is_built MODULE JAR FOLDER...: succeeds if no main source or pom in the folders is newer than the module's last build.
# In a FOLDER that starts with "./", every file counts. Deleting a source updates its directory's timestamp.
is_built() (
  cd "$root" || exit
  # Prefer the stamp: the jar's timestamp would hide edits made during the build. A plain Maven run leaves no stamp.
  last=$1/target/built
  [ -f "$last" ] || last=$2
  # The file built.new exists while a build is running, or if it has failed.
  [ -f "$2" ] && [ ! -f "$1/target/built.new" ] && [ -z "$(find pom.xml "${@:3}" -name target -prune -o \
    \( -name pom.xml -o -path '*/src/main*' -o -path './*' \) -newer "$last" -print -quit 2>/dev/null)" ]
)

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
  # shellcheck disable=SC2086
  cd "$root" && exec ./mvnw -T2 -B -q -pl "$1" -am package -Dtests.skipQuick $2
}

# Escapes a text for use in a regular expression.
as_pattern() {
  printf '%s\n' "$1" | sed 's/[][\.*^$+?(){}|]/\\&/g'
}

# build MODULE JAR MAVEN_OPTIONS FOLDER...: builds the module unless it is up to date. Exits if that fails.
build() {
  local module=$1 jar=$2 options=$3 stamp=$root/$1/target/built
  shift 3
  is_built "$module" "$jar" "$@" && return
  find_java
  take_lock
  if is_built "$module" "$jar" "$@"; then
    :
  elif pgrep -f -- "-cp $(as_pattern "${jar%.jar}")" >/dev/null 2>&1; then
    echo "Cannot rebuild the changed sources while a program runs from $jar. Stop it first." >&2
    exit 2
  elif ! "$java" --list-modules | grep -q '^jdk.compiler'; then
    echo "Cannot build Trivet: $java has no compiler. Install JDK 25 or newer, or point JAVA_HOME to it." >&2
    exit 2
  else
    # Take the timestamp before the build, so that edits during the build trigger another one.
    mkdir -p "${stamp%/*}" && touch "$stamp.new"
    : >"$log"
    if ! quietly "Building Trivet (the first build needs a network and a few minutes)" maven "$module" "$options"; then
      tail -n 30 "$log" >&2
      echo "The build failed. The full output is in $log." >&2
      exit 2
    fi
    mv "$stamp.new" "$stamp"
  fi
  release_lock
}

build_installation() {
  build deploy/distribution "$installation/lib/trivet.jar" -Dmaven.test.skip \
    common worker-verticle controller-verticle client tools/{backup,cli,local-cluster,teams} deploy/distribution
}

# Identifies the build in a directory. The manifest of trivet.jar names the versions of all other libraries.
checksum() {
  cat "$1"/bin/trivet "$1"/conf/jvm.options "$1"/lib/trivet*.jar | cksum | tr ' ' -
}

delete_unused_copies() {
  local old code
  for old in "$copies"/*; do
    code=0
    pgrep -f "$(as_pattern "$old/")" >/dev/null 2>&1 || code=$?
    # Only 1 means that no process uses the copy. If pgrep is not installed, all copies stay.
    [ "$code" != 1 ] || rm -rf "$old"
  done
}

# Sets $copy to a copy of the current build that never changes. Programs run from there, because Maven
# overwrites the jars in $installation. All programs of one build share the copy, and so its class archives.
copy_installation() {
  copy=$copies/$(checksum "$installation")
  [ ! -d "$copy" ] || return 0
  take_lock
  if [ ! -d "$copy" ]; then
    delete_unused_copies
    rm -rf "$copies/new"
    mkdir -p "$copies/new/lib" || exit 2
    cp -R "$installation"/{bin,conf} "$copies/new" || exit 2
    cp "$installation"/lib/*.jar "$copies/new/lib" || exit 2
    # A plain Maven run does not take the lock.
    if [ "$copies/$(checksum "$copies/new")" != "$copy" ]; then
      echo "Cannot copy $installation, because Maven is changing it. Try again when Maven has finished." >&2
      exit 2
    fi
    mv "$copies/new" "$copy" || exit 2
  fi
  release_lock
}
