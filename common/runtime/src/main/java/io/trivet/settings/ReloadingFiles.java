package io.trivet.settings;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that is parsed from files, and parsed again when they change. Invalid files leave the last valid value in
 * place. Any thread may use it.
 *
 * <p>It compares content, because timestamps and file system events miss the symbolic links that Kubernetes swaps.
 */
public final class ReloadingFiles<T> implements Supplier<T>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingFiles.class);
    private static final long POLL_MILLIS = 1_000;
    private static final int MAX_FILE_MIB = 4;

    private final String setting;
    private final List<Path> files;
    private final Function<Map<Path, String>, T> parser;
    private final List<Consumer<T>> listeners = new CopyOnWriteArrayList<>();
    private Map<Path, String> loaded;
    private Map<Path, String> lastSeen;
    private String reportedProblem = "";
    private volatile T value;
    private volatile boolean closed;

    private ReloadingFiles(String setting, List<Path> files, Function<Map<Path, String>, T> parser) {
        this.setting = setting;
        this.files = List.copyOf(files);
        this.parser = parser;
        this.loaded = readAll();
        this.value = parser.apply(loaded);
    }

    /**
     * Reads the files for the first time. This method blocks.
     *
     * @param setting the name of the setting that points to the files, for messages
     * @param parser gets the text of each file; throws {@link IllegalArgumentException} with a sentence for operators
     * @throws InvalidSettingsException if a file is unreadable or invalid
     */
    public static <T> ReloadingFiles<T> load(String setting, List<Path> files, Function<Map<Path, String>, T> parser) {
        try {
            return new ReloadingFiles<>(setting, files, parser);
        } catch (IllegalArgumentException invalid) {
            throw new InvalidSettingsException(List.of(setting + ": " + invalid.getMessage()));
        }
    }

    @Override
    public T get() {
        return value;
    }

    /** Calls the listener with each new value, on the thread that has read the files. */
    public void onChange(Consumer<T> listener) {
        listeners.add(listener);
    }

    /** Polls the files on a worker thread, until {@link #close} or until the calling verticle is undeployed. */
    public ReloadingFiles<T> watch(Vertx vertx) {
        AtomicBoolean polling = new AtomicBoolean();
        vertx.setPeriodic(POLL_MILLIS, timer -> {
            if (closed) {
                vertx.cancelTimer(timer);
            } else if (polling.compareAndSet(false, true)) {
                vertx.executeBlocking(this::poll, false)
                        .onFailure(cause -> LOG.error("cannot apply the new files of {}", setting, cause))
                        .onComplete(done -> polling.set(false));
            }
        });
        return this;
    }

    /** Reads the files now, and returns whether the value has changed. This method blocks. */
    public synchronized boolean reload() {
        return poll() || poll();
    }

    /** Accepts only content that two polls in a row have seen, because a half-written file can look valid. */
    synchronized boolean poll() {
        try {
            Map<Path, String> content = readAll();
            boolean stable = content.equals(lastSeen);
            lastSeen = content;
            if (!stable || content.equals(loaded)) {
                reportedProblem = "";
                return false;
            }
            // Rejected content is parsed again at each poll, because time can make a certificate valid.
            value = parser.apply(content);
            loaded = content;
        } catch (RuntimeException invalid) {
            warnOnce(invalid instanceof IllegalArgumentException ? invalid.getMessage() : invalid.toString());
            return false;
        }
        LOG.info("reloaded {}", setting);
        listeners.forEach(listener -> listener.accept(value));
        return true;
    }

    private void warnOnce(String problem) {
        if (!Objects.equals(problem, reportedProblem)) {
            reportedProblem = problem;
            LOG.warn("cannot reload {}, so its previous content stays in use: {}", setting, problem);
        }
    }

    private Map<Path, String> readAll() {
        return files.stream().distinct().collect(Collectors.toUnmodifiableMap(file -> file, ReloadingFiles::read));
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_MIB << 20);
            if (bytes.length == MAX_FILE_MIB << 20) {
                throw new IllegalArgumentException(file + " must be smaller than " + MAX_FILE_MIB + " MiB.");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (NoSuchFileException missing) {
            throw new IllegalArgumentException(file + " does not exist.", missing);
        } catch (AccessDeniedException denied) {
            throw new IllegalArgumentException(
                    file + " is not readable. Give read permission to the user that runs this node.", denied);
        } catch (IOException failure) {
            throw new IllegalArgumentException(file + " is not readable: " + failure.getMessage() + ".", failure);
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
