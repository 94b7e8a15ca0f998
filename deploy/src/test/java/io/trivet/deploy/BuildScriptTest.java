package io.trivet.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether deploy/program.sh builds when it has to, and only one at a time; in a tree without a program. */
class BuildScriptTest {
    private static final int LIMIT_SECONDS = 30;

    @TempDir
    Path root;

    private String said;

    /** The exit code of these lines in a script that knows program.sh. */
    private int run(String lines) throws IOException, InterruptedException {
        String script = "set -euo pipefail; root=$1; . ./program.sh; mkdir -p \"$target\"; " + lines;
        Path output = root.resolve("said");
        Process bash = new ProcessBuilder("bash", "-c", script, "deploy/local", root.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = bash.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
        bash.destroy();
        said = Files.readString(output);
        assertTrue(ended, said);
        return bash.exitValue();
    }

    @Test
    void aSourceThatWasSavedDuringABuildIsBuiltTheNextTime() throws Exception {
        String built = "mkdir -p \"$root/common/src/main\"; touch -t 202001010000 \"$root/common/src/main\" \"$stamp\";"
                + " touch -t 202001010005 \"$jar\"; ";
        assertEquals(0, run(built + "is_built"), said);
        assertEquals(1, run(built + "touch -t 202001010003 \"$root/common/src/main\"; is_built"), said);
    }

    @Test
    void theLockOfAProcessThatIsAnotherNowIsNobodys() throws Exception {
        assertEquals(0, run("ln -s \"$PPID deploy/local\" \"$lock\"; take_lock"), said);
        assertEquals("", said);
    }

    /** As of another account, to which no signal can be sent. */
    @Test
    void theLockOfAProcessThatCannotBeSignalledIsItsOwn() throws Exception {
        assertEquals(0, run("kill() { return 1; }; ps() { echo bash; }; [ -n \"$(identity $$)\" ]"), said);
    }

    @Test
    void aPathIsFoundWhateverIsInIt() throws Exception {
        assertEquals(0, run("name='/c++ (1)/[old]/a.b'; [[ $name =~ ^$(as_pattern \"$name\")$ ]]"), said);
        assertEquals(1, run("[[ axb =~ ^$(as_pattern a.b)$ ]]"), said);
    }

    @Test
    void aLockThatCannotBeMadeIsNotWaitedFor() throws Exception {
        assertEquals(2, run("touch \"$target/file\"; lock=$target/file/lock; take_lock"), said);
        assertTrue(said.contains("Not a directory"), said);
    }
}
