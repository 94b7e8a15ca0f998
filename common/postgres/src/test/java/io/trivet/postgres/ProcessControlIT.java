package io.trivet.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProcessControlIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private Process parent;
    private ProcessControl process;
    private ProcessControl child;

    @BeforeEach
    void start() throws IOException {
        parent = new ProcessBuilder("sh", "-c", "sh -c 'echo $$; read forever'; exit 3 # the mark").start();
        process = new ProcessControl(parent.pid(), "the mark");
        child = new ProcessControl(Long.parseLong(parent.inputReader().readLine()), "echo $$");
    }

    @AfterEach
    void end() {
        child.kill(LIMIT);
        process.kill(LIMIT);
    }

    @Test
    void pausesWithItsChildren() {
        assertFalse(process.isPaused() || child.isPaused());
        process.pause();
        assertTrue(process.isPaused() && child.isPaused());
        process.unpause();
        assertFalse(process.isPaused() || child.isPaused());
    }

    @Test
    void isKilledWithItsChildrenThoughPaused() throws InterruptedException {
        process.pause();
        process.kill(LIMIT);
        assertEquals(128 + 9, parent.waitFor());
        assertTrue(child.awaitExit(LIMIT));
        process.kill(LIMIT);
    }

    @Test
    void terminatesOnceResumed() {
        process.pause();
        process.terminate();
        assertFalse(process.awaitExit(Duration.ZERO), "a paused process does not handle SIGTERM");
        process.unpause();
        assertTrue(process.awaitExit(LIMIT));
    }

    @Test
    void releasesItsPortBeforeKillReturns() throws IOException {
        // Freeing this much memory takes a moment, during which one thread is still alive.
        ProcessBuilder builder = new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xms512m",
                "-XX:+AlwaysPreTouch",
                PortHolder.class.getName());
        // As an argument, a long class path would push the marker out of the part of the command line that Java reads.
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process holder = builder.start();
        int port = Integer.parseInt(holder.inputReader().readLine());
        new ProcessControl(holder.pid(), PortHolder.class.getName()).kill(LIMIT);
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertEquals(port, socket.getLocalPort());
        }
    }

    @Test
    void ignoresAProcessWithAnotherMarker() {
        ProcessControl stranger = new ProcessControl(parent.pid(), "another mark");
        assertFalse(stranger.isAlive());
        assertFalse(stranger.isPaused());
        stranger.kill(LIMIT);
        stranger.terminate();
        assertEquals(List.of(true, true), List.of(process.isAlive(), child.isAlive()));
    }

    /** A node starts as a shell that executes Java. During that exec the process has no command line. */
    @Test
    void staysAliveWhileItExecutesAnotherProgram() throws IOException {
        String script = "[ $1 -gt 0 ] && exec sh -c \"$0\" \"$0\" $(($1 - 1)); echo; read forever # the mark";
        Process shell = new ProcessBuilder("sh", "-c", script, script, "1000").start();
        try {
            ProcessControl executing = new ProcessControl(shell.pid(), "the mark");
            while (shell.getInputStream().available() == 0) {
                assertTrue(executing.isAlive());
            }
        } finally {
            shell.destroyForcibly();
        }
    }
}
