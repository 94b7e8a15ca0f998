package io.trivet.repository;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how deploy/distribution/from-source.sh detects changed sources, locks a build, and copies its result. */
class BuildScriptTest {
    private static final Path SCRIPT = TestRun.ROOT.resolve("deploy/distribution/from-source.sh");
    private static final int LIMIT_SECONDS = 30;

    /** Copies the real scripts. In this checkout, "trivet" prints its jar, and records it as a new cluster does. */
    private static final String CHECKOUT = """
            cd "$root"
            cp "$2" deploy/distribution && cp "${2%/*}"/../{local,trivet} deploy
            mkdir -p "$installation"/{bin,conf,lib} && touch "$installation/conf/jvm.options"
            cat >"$installation/bin/trivet" <<'END'
            jar=${BASH_SOURCE[0]%/bin/*}/lib/trivet.jar
            if [ "$2" = -d ]; then mkdir -p "$4" && echo "$jar" >"$4/class-path"; fi
            printf '%s ' "$(cat "$jar")"
            END
            rebuild() { echo "$1" >"$installation/lib/trivet.jar"; }
            # Runs a process with the cluster's jar in its command line, until this shell exits.
            run_node() {
              mkfifo started
              exec 3> >(exec bash -c 'echo >started; read -r' "$(cat "$1/class-path")")
              read -r <started
            }
            """;

    @TempDir
    Path root;

    private String output;

    /** Runs shell code after sourcing the script, and returns its exit code. */
    private int run(String lines) throws IOException, InterruptedException {
        String script = "set -euo pipefail; root=$1; . \"$2\"; mkdir -p \"$target\"; " + lines;
        Path log = root.resolve("output");
        Process bash = new ProcessBuilder("bash", "-c", script, "deploy/local", root.toString(), SCRIPT.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean ended = bash.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
        bash.destroy();
        output = Files.readString(log);
        assertTrue(ended, output);
        return bash.exitValue();
    }

    @Test
    void aSourceThatWasSavedDuringABuildIsBuiltTheNextTime() throws Exception {
        String built = "cd \"$root\"; source=common/node/src/main; mkdir -p $source; touch -t 202001010000 $source;"
                + " touch -t 202001010001 $target/built; touch -t 202001010005 jar; ";
        String check = "is_built deploy/distribution jar common";
        assertEquals(0, run(built + check), output);
        assertEquals(1, run(built + "touch -t 202001010003 $source; " + check), output);
        String newTest = built + "mkdir -p common/node/src/test; " + check;
        assertEquals(0, run(newTest), output);
        assertEquals(1, run(newTest + " ./common/node/src/test"), output);
    }

    @Test
    void aLocalClusterKeepsItsJarsThroughBuildsAndCleaning() throws Exception {
        assertEquals(0, run(CHECKOUT + """
                rebuild old; deploy/local -d --data a; deploy/local -d --data c/sites/us; run_node a
                rebuild new; deploy/local -d --data b; deploy/trivet get plum; deploy/local --data a --tls all
                deploy/local start w1 --data a; deploy/local --data=a -n 2 add; deploy/trivet local add --data a
                deploy/local --site us --data c start w1
                rm -r "$target"; deploy/local --data a down; deploy/local --data b down
                """), output);
        assertEquals("old old new new new old old old old old new ", output);
    }

    @Test
    void aNewCopyReplacesTheCopiesThatNoProcessUses() throws Exception {
        assumeTrue(run("type pgrep") == 0, "needs pgrep");
        assertEquals(0, run(CHECKOUT + """
                rebuild old; deploy/local -d --data a
                rebuild new; deploy/local -d --data b; deploy/local status --data a
                cat deploy/target/*/lib/trivet.jar
                """), output);
        assertEquals("old new new new\n", output);
    }

    @Test
    void breaksALockWhosePidWasReused() throws Exception {
        assertEquals(0, run("ln -s \"$PPID deploy/local\" \"$lock\"; take_lock"), output);
        assertEquals("", output);
    }

    /** Another user's process cannot be signalled. */
    @Test
    void respectsTheLockOfAnotherUser() throws Exception {
        assertEquals(0, run("kill() { return 1; }; ps() { echo bash; }; [ -n \"$(identity $$)\" ]"), output);
    }

    @Test
    void escapesSpecialCharactersInPaths() throws Exception {
        assertEquals(0, run("name='/c++ (1)/[old]/a.b'; [[ $name =~ ^$(as_pattern \"$name\")$ ]]"), output);
        assertEquals(1, run("[[ axb =~ ^$(as_pattern a.b)$ ]]"), output);
    }

    @Test
    void failsIfTheLockCannotBeCreated() throws Exception {
        assertEquals(2, run("touch \"$target/file\"; lock=$target/file/lock; take_lock"), output);
        assertTrue(output.contains("Not a directory"), output);
    }
}
