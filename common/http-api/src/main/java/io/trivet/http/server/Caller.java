package io.trivet.http.server;

import io.trivet.api.impl.LockPrefix;
import io.trivet.auth.Credentials;
import io.trivet.auth.Identity;
import io.trivet.auth.KeyPrefixes;
import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.auth.UserRole;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.http.backend.FinishedRequest;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The authenticated user of one request. This class makes every decision about permissions. It remembers its checks, so
 * that they can be repeated while a stream is open.
 *
 * <p>A person may have several users. Each check drops those that fail it, so one user must allow the whole request.
 * An endpoint therefore makes all its checks before it acts, and before it relies on {@link #user}.
 */
public final class Caller {
    private static final int MAX_SHOWN_PREFIXES = 10;

    private final Credentials credentials;
    private final Privilege privilege;
    private final Set<KeyCheck> checks = new LinkedHashSet<>(2);
    private final Map<Bytes, Long> largeBytes = new HashMap<>();
    private final Origin origin;
    private Identity identity;
    private List<User> users;
    private Optional<User> expectedUser = Optional.empty();
    private RequestTimeline timeline = new RequestTimeline(System::nanoTime);
    private Optional<RequestQueue.Turn> turn = Optional.empty();

    /** @param privilege the privilege that the request's route requires */
    public Caller(Credentials credentials, Identity identity, Privilege privilege, Origin origin) {
        this.origin = origin;
        this.credentials = credentials;
        this.privilege = privilege;
        start(identity);
    }

    /**
     * Tells whether a request that has waited is still wanted and allowed.
     *
     * @param recheck fails if the same request would be refused now
     */
    public record Origin(BooleanSupplier isConnected, Function<Caller, Future<Void>> recheck) {}

    /** A permission that the request needs. For lists and watches, the key is a prefix. */
    public record KeyCheck(Kind kind, Bytes key) {
        public enum Kind {
            READ,
            LIST,
            WRITE
        }

        private KeyPrefixes prefixesOf(User user) {
            return kind == Kind.WRITE ? user.write() : user.read();
        }

        private boolean isPassedBy(User user) {
            return prefixesOf(user).covers(key);
        }
    }

    public Credentials credentials() {
        return credentials;
    }

    public Identity identity() {
        return identity;
    }

    /** Returns the first user that has passed all checks so far. */
    public User user() {
        return users.get(0);
    }

    /** Returns all users that have passed all checks so far. */
    public List<User> users() {
        return users;
    }

    /** Drops the users that fail the condition, unless all of them do. A later {@link #recheck} forgets this. */
    public Caller prefer(Predicate<User> condition) {
        if (users.size() > 1 && users.stream().anyMatch(condition)) {
            users = users.stream().filter(condition).toList();
        }
        return this;
    }

    /** Returns the name for a key's history, such as {@code shop} or {@code shop (ann)}. */
    public String author() {
        return identity.person().isEmpty()
                ? user().name()
                : user().name() + " (" + identity.person().get().name() + ")";
    }

    /** Returns the user whose fair shares the request takes. It needs some of them before its keys are checked. */
    String payer() {
        return (expectedUser.isPresent() && checks.isEmpty() ? expectedUser.get() : user()).name();
    }

    /** Predicts the {@link #payer} from a check that the endpoint will probably make. This grants nothing. */
    void expect(KeyCheck check) {
        expectedUser = users.stream().filter(check::isPassedBy).findFirst();
    }

    public RequestTimeline timeline() {
        return timeline;
    }

    /** Returns the turn that the whole request has in a queue. Only requests for keys have one. */
    public RequestQueue.Turn turn() {
        return turn.orElseThrow();
    }

    /** Serves the request in this turn. The caller may have lost its access during a long wait for it. */
    public Future<Void> takeTurn(RequestQueue.Turn next) {
        turn = Optional.of(next);
        return next.waitedMillis() < CallerVerifier.RECHECK_MILLIS ? Future.succeededFuture() : requireStillAllowed();
    }

    /** Returns a caller with all keys, for the gateway's own work. That work counts as this user's in the queues. */
    public Caller detached() {
        User unlimited = User.of(user().name(), UserRole.OPERATOR, Optional.empty(), Optional.empty());
        Origin always = new Origin(() -> true, any -> Future.succeededFuture());
        Caller detached = new Caller(credentials, identity.withUsers(List.of(unlimited)), privilege, always);
        detached.turn = turn;
        detached.timeline = timeline;
        return detached;
    }

    boolean isConnected() {
        return origin.isConnected.getAsBoolean();
    }

    /** The distinct checks in their order, including a check that has failed. */
    public Collection<KeyCheck> checks() {
        return Collections.unmodifiableSet(checks);
    }

    /** Remembers a large value, so that {@code trivet top} can tell its key from the other keys of the request. */
    public void noteValue(Bytes key, long bytes) {
        if (bytes > KeyState.Content.LARGE_BYTES) {
            largeBytes.put(key, bytes);
        }
    }

    /** Returns each checked key or prefix once, although it may have several kinds of checks. */
    List<FinishedRequest.Key> usedKeys() {
        if (checks.size() == 1) {
            return List.of(usedKey(checks.iterator().next()));
        }
        Map<Bytes, FinishedRequest.Key> byKey = new LinkedHashMap<>();
        checks.forEach(check -> byKey.put(check.key, usedKey(check)));
        return List.copyOf(byKey.values());
    }

    private FinishedRequest.Key usedKey(KeyCheck check) {
        long bytes = largeBytes.isEmpty() ? 0 : largeBytes.getOrDefault(check.key, 0L);
        return new FinishedRequest.Key(check.key, check.kind == KeyCheck.Kind.LIST, bytes);
    }

    /** A write also needs the permission to read if its response depends on a stored value. */
    public void require(Bytes key, Action action) {
        if (!(action instanceof Action.Get)) {
            require(new KeyCheck(KeyCheck.Kind.WRITE, key));
            noteValue(key, action.valueBytes());
        }
        if (action instanceof Action.Get
                || action instanceof Action.Increment
                || action instanceof Action.Acquire
                || action instanceof Action.Revert) {
            requireRead(key);
        }
    }

    public void requireRead(Bytes key) {
        require(new KeyCheck(KeyCheck.Kind.READ, key));
    }

    /** Requires the permission to read all keys with this prefix. Results are never filtered silently. */
    public void requireList(Bytes prefix) {
        require(new KeyCheck(KeyCheck.Kind.LIST, prefix));
    }

    /** Authenticates the caller again, because the users may have changed since the request arrived. */
    public Future<Void> requireStillAllowed() {
        return origin.recheck.apply(this);
    }

    private void require(KeyCheck check) {
        checks.add(check);
        verify(check);
    }

    void requireRole() {
        if (!user().role().has(privilege)) {
            String roles = Stream.of(UserRole.values())
                    .filter(role -> role.has(privilege))
                    .map(UserRole::text)
                    .collect(Collectors.joining(" or "));
            throw new ProblemException(
                    ProblemType.ROLE_NOT_ALLOWED,
                    "The user '" + user().name() + "' has the role "
                            + user().role().text() + ", but this request needs the role " + roles
                            + ". Nothing was changed.");
        } else if (!user().has(privilege)) {
            throw new ProblemException(
                    ProblemType.KEY_NOT_ALLOWED,
                    "The user '" + user().name() + "' is an operator only for some prefixes, but this request affects"
                            + " the whole cluster. Nothing was changed. Ask an operator with all keys.");
        }
    }

    /** Repeats all checks with the user's current permissions. */
    void recheck(Identity current) {
        start(current);
        requireRole();
        checks.forEach(this::verify);
    }

    private void start(Identity current) {
        identity = current;
        users = current.users();
        prefer(user -> user.has(privilege));
        if (privilege != Privilege.KEYS && privilege != Privilege.ROUTING) {
            // These routes show or allow less to other users, without refusing them.
            prefer(user -> user.has(Privilege.ADMIN));
        }
    }

    private void verify(KeyCheck check) {
        prefer(check::isPassedBy);
        if (!check.isPassedBy(user())) {
            boolean writes = check.kind() == KeyCheck.Kind.WRITE;
            throw new ProblemException(
                    ProblemType.KEY_NOT_ALLOWED,
                    "The user '" + user().name() + "' may not " + describe(check)
                            + ". Nothing was changed. This user may " + (writes ? "write " : "read ")
                            + describe(check.prefixesOf(user()).texts()) + "." + otherUsers() + lockAdvice(check));
        }
    }

    private String otherUsers() {
        return identity.users().size() > 1 ? " None of your other users allows the whole request either." : "";
    }

    /** Teams that share the default prefix could release each other's locks, so the advice is not to ask for it. */
    private String lockAdvice(KeyCheck check) {
        List<String> own = user().write().texts();
        return check.key().text().startsWith(LockPrefix.DEFAULT) && !own.isEmpty()
                ? " Give your locks a prefix of your own, such as '" + LockPrefix.within(own.get(0)) + "'."
                : "";
    }

    private static String describe(List<String> prefixes) {
        String shown = prefixes.stream().limit(MAX_SHOWN_PREFIXES).collect(Collectors.joining("' or '", "'", "'"));
        String more = prefixes.size() > MAX_SHOWN_PREFIXES ? " or another prefix that GET /v1/whoami lists" : "";
        return prefixes.isEmpty() ? "no keys" : "only keys that start with " + shown + more;
    }

    private static String describe(KeyCheck check) {
        return switch (check.kind()) {
            case READ -> "read the key '" + check.key() + "'";
            case WRITE -> "write the key '" + check.key() + "'";
            case LIST ->
                check.key().isEmpty() ? "read all keys" : "read all keys that start with '" + check.key() + "'";
        };
    }
}
