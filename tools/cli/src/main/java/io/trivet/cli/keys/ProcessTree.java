package io.trivet.cli.keys;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A process and its descendants. Remembers them, because a process leaves the system's tree when its parent ends. */
final class ProcessTree {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration SIGNAL_LIMIT = Duration.ofSeconds(2);
    /** A process that this user may not signal never freezes. */
    private static final int MAX_FREEZE_ROUNDS = 10;

    /** Parents come first. */
    private final Set<ProcessHandle> members = new LinkedHashSet<>();

    ProcessTree(ProcessHandle root) {
        members.add(root);
    }

    /** Returns whether there are new descendants. */
    boolean refresh() {
        members.removeIf(member -> !member.isAlive());
        Set<ProcessHandle> found = new LinkedHashSet<>();
        for (ProcessHandle member : members) {
            if (found.add(member)) {
                member.descendants().forEach(found::add);
            }
        }
        return members.addAll(found);
    }

    /** Sends TERM, and later KILL. Returns the processes that still run after that. */
    List<ProcessHandle> stop(Duration killAfter) {
        long killAt = System.nanoTime() + killAfter.toNanos();
        freeze();
        members.forEach(ProcessHandle::destroy);
        resume();
        awaitEnd(killAt);
        freeze();
        members.forEach(ProcessHandle::destroyForcibly);
        awaitEnd(System.nanoTime() + SIGNAL_LIMIT.toNanos());
        return running();
    }

    /** Otherwise a process could start a child after the search and before its own end, and that child would stay. */
    private void freeze() {
        members.removeIf(member -> !member.isAlive());
        for (int round = 0; round < MAX_FREEZE_ROUNDS && !members.isEmpty(); round++) {
            signal("STOP", List.copyOf(members));
            // A process first finishes the fork that it has begun.
            boolean frozen = members.stream().noneMatch(member -> hasState(member, 'R'));
            if (!refresh() && frozen) {
                return;
            }
        }
    }

    /** Children come first, because a parent such as sudo suspends itself when it sees a stopped child. */
    private void resume() {
        List<ProcessHandle> childrenFirst = List.copyOf(members).reversed();
        signal("CONT", childrenFirst);
    }

    private void awaitEnd(long deadline) {
        for (List<ProcessHandle> left = running();
                !left.isEmpty() && deadline - System.nanoTime() > 0;
                left = running()) {
            awaitExit(left.get(0), POLL);
            refresh();
        }
    }

    private static void awaitExit(ProcessHandle process, Duration limit) {
        process.onExit()
                .completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Java counts a zombie as alive, and many containers never collect their zombies. */
    private List<ProcessHandle> running() {
        return members.stream()
                .filter(member -> member.isAlive() && !hasState(member, 'Z'))
                .toList();
    }

    /** Only Linux shows the state. Elsewhere, the result is false. */
    private static boolean hasState(ProcessHandle process, char state) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            return stat.startsWith(") " + state, stat.lastIndexOf(')'));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Java can send only TERM and KILL. */
    private static void signal(String name, List<ProcessHandle> processes) {
        if (processes.isEmpty()) {
            return;
        }
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "kill -s $0 \"$@\" 2>/dev/null", name));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        try {
            awaitExit(new ProcessBuilder(command).start().toHandle(), SIGNAL_LIMIT);
        } catch (IOException noShell) {
            // The system has no room for another process. TERM and KILL need none, so they must still follow.
        }
    }
}
