package io.trivet.http.server;

import io.trivet.core.data.KeyState;
import io.trivet.http.connection.ConnectionBudget;
import io.trivet.memory.FairShare;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;

/**
 * Limits the memory of the requests that a node is working on, and decides whether a body fits. Bytes that wait for a
 * client belong to the {@link ConnectionBudget} instead. All event loops share one instance.
 */
public final class RequestMemory {
    /** Large responses leave 1/16 of the connections' memory to small ones. */
    private static final int SMALL_RESERVE_DIVISOR = 16;

    /** Large uploads leave 1/6 of that memory to responses. Otherwise a read could fail after its value was fetched. */
    private static final int RESPONSE_RESERVE_DIVISOR = 6;

    /** Requests above this size are bulk work, which has a lower priority than single values. */
    private static final int BULK_BYTES = 3 << 20;

    private final MemoryBudget memory;
    private final ConnectionBudget connections;

    public RequestMemory(MemoryBudget memory, ConnectionBudget connections) {
        this.memory = memory;
        this.connections = connections;
    }

    public long bytes() {
        return memory.used();
    }

    /** Returns a ticket that counts towards no user's share, unless {@link Ticket#chargeTo} names a user. */
    public Ticket newTicket() {
        return new Ticket();
    }

    /** The memory that one request holds. Use it only on the request's event loop. */
    public final class Ticket {
        private String user = FairShare.NO_USER;
        private long heldBytes;
        private boolean released;

        private Ticket() {}

        /** Call this at most once. */
        public Ticket chargeTo(Caller caller) {
            user = caller.payer();
            connections.share().add(user, ifLarge(heldBytes));
            return this;
        }

        /** Throws if a request that holds {@code held} bytes may not grow by {@code more}. */
        void checkRoom(long held, long more) {
            Priority priority = held + more > BULK_BYTES ? Priority.BULK : Priority.NEW_REQUEST;
            if (!fits(held, more, priority)) {
                throw refuse(held, more, priority);
            }
        }

        /** Counts the refusal of bytes that do not fit, for the limit that is to blame. */
        private ProblemException refuse(long held, long more, Priority priorityIfLarge) {
            Priority priority = held + more > KeyState.Content.LARGE_BYTES ? priorityIfLarge : Priority.SMALL;
            return ProblemException.nodeOverloaded(
                    priority != Priority.SMALL && memory.hasRoom(more, priority)
                            ? connections.share().limit().refuse()
                            : memory.refuse(priority));
        }

        /**
         * A large body must also fit into the connections' memory, because it waits there for its client. Otherwise the
         * bodies of ordinary clients would push each other out.
         */
        private boolean fits(long held, long more, Priority priorityIfLarge) {
            if (held + more <= KeyState.Content.LARGE_BYTES) {
                return memory.hasRoom(more, Priority.SMALL);
            }
            long kept = connections.share().keptFromUser(user, held);
            // The part for others must lie below the ceiling for uploads, or other users could not upload.
            boolean mayUseReserve = priorityIfLarge == Priority.RESPONSE && kept == 0;
            int divisor = mayUseReserve ? SMALL_RESERVE_DIVISOR : RESPONSE_RESERVE_DIVISOR;
            long room = connections.limit() - connections.limit() / divisor - connections.used() - memory.used();
            long needed = more + kept;
            long missing = needed - Math.min(room, memory.room(priorityIfLarge));
            return missing <= 0 || memory.used() + needed <= memory.limit() && connections.tryFree(missing);
        }

        public boolean hasRoomForResponse(long more) {
            return fits(heldBytes, more, Priority.RESPONSE);
        }

        /** Call this after {@link #hasRoomForResponse} has returned false. */
        public ProblemException refuseResponse(long more) {
            return refuse(heldBytes, more, Priority.RESPONSE);
        }

        /** Reserves memory for incoming data, or throws. */
        public void reserve(long more) {
            checkRoom(heldBytes, more);
            resize(heldBytes + more);
        }

        /** Reserves memory for a response, or throws. */
        public void reserveResponse(long more) {
            if (!hasRoomForResponse(more)) {
                throw refuseResponse(more);
            }
            resize(heldBytes + more);
        }

        /** Counts a response that must not fail for lack of memory, because its request may have taken effect. */
        public void count(long more) {
            resize(heldBytes + more);
        }

        /** Sets the reservation without checking the limit, for bytes that are already allocated. */
        void resize(long bytes) {
            if (!released && bytes != heldBytes) {
                memory.reserve(bytes - heldBytes);
                connections.share().add(user, ifLarge(bytes) - ifLarge(heldBytes));
                heldBytes = bytes;
            }
        }

        /** Small requests stay out of the share, so that the event loops do not compete for its lock. */
        private static long ifLarge(long bytes) {
            return bytes > KeyState.Content.LARGE_BYTES ? bytes : 0;
        }

        public void release() {
            resize(0);
            released = true;
        }
    }
}
