package io.trivet.bus;

/** A parcel in the making, for one address. */
interface Packing {
    int NO_ROOM = -1;

    /** @return how many bytes it takes, or {@link #NO_ROOM} if it was not added */
    int add(Parcel.Item item);

    boolean isFull();

    /** @return false when nothing has left this process, for certain */
    boolean send();
}
