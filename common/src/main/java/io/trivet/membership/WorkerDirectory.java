package io.trivet.membership;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Where others are reached now. Any event loop may ask; nobody who was silent for long is in it. */
public interface WorkerDirectory {
    /** The desk that a partition has at a worker. */
    Optional<String> laneAddress(int worker, int partition);

    /** The desks of all lanes of a worker. */
    List<String> laneAddresses(int worker);

    /** The main desk of the worker with this database, whether or not it serves yet. */
    Optional<String> mainAddress(UUID identity);

    /** The desk of a process that has the newest map of all that were heard. */
    Optional<String> newestMapAddress();
}
