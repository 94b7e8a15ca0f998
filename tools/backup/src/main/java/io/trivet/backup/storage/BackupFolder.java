package io.trivet.backup.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A local directory, or a folder in an S3 bucket. */
public interface BackupFolder {
    /** Returns the path or URL of a file, as a user would give it. An empty name means the folder. */
    String pathOf(String name);

    /** Is empty unless the folder is on this machine. */
    Optional<Path> directory();

    /** Returns the names of the files directly in this folder. */
    List<String> list() throws IOException;

    /** Starts a file of at most this size. An existing file of that name stays until the commit replaces it. */
    PendingFile create(String name, long maxBytes) throws IOException;

    /** Returns fewer bytes than requested only at the end of the file. */
    Block read(String name, long offset, int length) throws IOException;

    void delete(String name) throws IOException;

    /** A part of a file, with the size of the whole file. */
    record Block(byte[] bytes, long fileBytes) {}
}
