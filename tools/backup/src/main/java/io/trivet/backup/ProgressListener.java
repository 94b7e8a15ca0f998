package io.trivet.backup;

/** Learns how far a backup or restore has come. All calls come from the thread that runs the job. */
public interface ProgressListener {
    /**
     * @param step such as "Copying"
     * @param unit such as "partitions"
     */
    void update(String step, long done, long total, String unit);

    /** Reports something that the user should know, and that does not end the job. */
    void note(String message);
}
