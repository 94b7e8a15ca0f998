package io.trivet.transport.rpc;

/** A parcel in the making, for one address. */
interface BatchWriter {
    int NO_ROOM = -1;

    /** @return how many bytes it takes, or {@link #NO_ROOM} if it was not added */
    int add(MessageBatch.Message message);

    boolean isFull();

    /** @return false when nothing has left this process, for certain */
    boolean send();
}
