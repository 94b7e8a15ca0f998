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
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A process and its descendants. A process leaves the system's tree when its parent ends, so this class remembers those
 * that it has seen. On Linux, it also finds the others, by a variable that they have inherited.
 */
final class ProcessTree {
    /** A node would refuse to start with an unknown variable whose name begins with TRIVET_. */
    private static final String MARK = "STARTED_BY_TRIVET";

    private static final int STATE = 0;
    private static final int SESSION = 3;
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration SIGNAL_LIMIT = Duration.ofSeconds(2);
    /** A process that this user may not signal never freezes. */
    private static final int MAX_FREEZE_ROUNDS = 10;

    /** Parents come first. */
    private final Set<ProcessHandle> members = new LinkedHashSet<>();

    private final String mark = UUID.randomUUID().toString();
    private final Process root;

    /** The root may start a session of its own. A process in any further session has detached itself. */
    private final List<String> sessions;

    ProcessTree(ProcessBuilder builder) throws IOException {
        builder.environment().put(MARK, mark);
        root = builder.start();
        members.add(root.toHandle());
        sessions = List.of(status(ProcessHandle.current(), SESSION), Long.toString(root.pid()));
    }

    Process root() {
        return root;
    }

    /** Returns the processes that still run. */
    List<ProcessHandle> search() {
        refresh();
        return running();
    }

    /** The next search finds a daemon again only if its parent still runs. */
    void forgetDaemons() {
        members.removeIf(member -> !isAttached(member));
    }

    private boolean isAttached(ProcessHandle process) {
        return sessions.contains(status(process, SESSION));
    }

    /** Returns whether there are new descendants. */
    private boolean refresh() {
        members.removeIf(member -> !member.isAlive());
        int known = members.size();
        ProcessHandle.allProcesses()
                .filter(other -> !members.contains(other) && isAttached(other))
                .filter(other -> read(other, "environ").contains(mark))
                .forEach(members::add);
        Set<ProcessHandle> found = new LinkedHashSet<>();
        for (ProcessHandle member : members) {
            if (found.add(member)) {
                member.descendants().forEach(found::add);
            }
        }
        members.addAll(found);
        return members.size() > known;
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
        refresh();
        for (int round = 0; round < MAX_FREEZE_ROUNDS && !members.isEmpty(); round++) {
            signal("STOP", List.copyOf(members));
            // A process first finishes the fork that it has begun.
            boolean frozen =
                    members.stream().noneMatch(member -> status(member, STATE).equals("R"));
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
                .filter(member -> member.isAlive() && !status(member, STATE).equals("Z"))
                .toList();
    }

    /** Returns one of the fields behind the program's name. Only Linux shows them. Elsewhere, all are empty. */
    private static String status(ProcessHandle process, int field) {
        String stat = read(process, "stat");
        return stat.isEmpty() ? "" : stat.substring(stat.lastIndexOf(')') + 2).split(" ")[field];
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), file), StandardCharsets.ISO_8859_1);
        } catch (IOException unknown) {
            return "";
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
