import io.trivet.api.KeyEvent;
import io.trivet.api.KeyValue;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The part that the drivers of both Java clients share; see conftest.py. Each request has its own thread. */
abstract class JavaDriver {
    static final String TOKEN = System.getenv("TRIVET_TOKEN");
    static final String CA = System.getenv("TRIVET_CACERT");

    private final Map<Integer, Object> results = new ConcurrentHashMap<>();
    private final Map<Integer, Thread> threads = new ConcurrentHashMap<>();

    record Arguments(JsonArray all) {
        String key() {
            return all.getString(0);
        }

        byte[] value() {
            return Base64.getDecoder().decode(all.getString(1));
        }

        Duration seconds(int index) {
            return Duration.ofMillis(Math.round(all.getDouble(index) * 1_000));
        }

        /** The argument with this index is an optional idempotency key. */
        WriteOptions options(int index) {
            String id = index < all.size() ? all.getString(index) : null;
            return new WriteOptions().setIdempotencyKey(id == null ? null : UUID.fromString(id));
        }
    }

    record Events(BlockingQueue<KeyEvent> queue) {}

    /** @param isProxy whether the client must not discover the nodes behind the URL */
    abstract Object connect(List<String> urls, Duration timeout, boolean isProxy);

    abstract Object run(Object target, String verb, Arguments arguments) throws Exception;

    void main() {
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            JsonObject request = new JsonObject(line);
            int id = request.getInteger("id");
            threads.put(id, new Thread(() -> System.out.println(answer(request).put("id", id))));
            threads.get(id).start();
        }
        System.exit(0);
    }

    private JsonObject answer(JsonObject request) {
        try {
            Arguments arguments = new Arguments(request.getJsonArray("arguments"));
            Object result = serve(request.getInteger("on"), request.getString("verb"), arguments);
            Object value = result instanceof Optional<?> optional ? optional.orElse(null) : result;
            Optional.ofNullable(value).ifPresent(kept -> results.put(request.getInteger("id"), kept));
            return JsonObject.of("outcome", "done", "value", toJson(value));
        } catch (Exception failure) {
            String outcome = switch (failure) {
                case NotDoneException _ -> "not-done";
                case OutcomeUnknownException _ -> "unknown";
                case IllegalStateException _, IllegalArgumentException _ -> "illegal";
                default -> "crashed";
            };
            return JsonObject.of("outcome", outcome, "message", failure.toString())
                    .put("type", failure instanceof TrivetException known ? known.type() : null)
                    .put("key", failure instanceof OutcomeUnknownException unknown ? keyOf(unknown) : null);
        }
    }

    private static String keyOf(OutcomeUnknownException unknown) {
        return unknown.idempotencyKey().map(UUID::toString).orElse(null);
    }

    private Object serve(Integer on, String verb, Arguments arguments) throws Exception {
        return switch (verb) {
            case "connect" -> {
                List<String> urls = arguments.all.getJsonArray(0).stream()
                        .map(String::valueOf)
                        .toList();
                yield connect(urls, arguments.seconds(1), urls.getFirst().startsWith("http:"));
            }
            case "cancel" -> finish(threads.get(on)::interrupt);
            case "has" ->
                Stream.of(results.get(on).getClass().getMethods())
                        .anyMatch(method -> method.getName().equals(arguments.key()));
            case "next" -> ((Events) results.get(on)).queue.take();
            case "if_held" ->
                run(results.get(on), verb, new Arguments(JsonArray.of(results.get(arguments.all.getInteger(0)))));
            default -> run(results.get(on), verb, arguments);
        };
    }

    private static Object toJson(Object value) {
        return switch (value) {
            case KeyValue entry -> Base64.getEncoder().encodeToString(entry.value());
            case KeyEvent(var type, var key, var entry) ->
                Arrays.asList(type.name().toLowerCase(Locale.ROOT), key, entry == null ? null : entry.text());
            case Number _, Boolean _, String _, List<?> _, JsonObject _ -> value;
            case null, default -> null;
        };
    }

    static Object finish(Runnable call) {
        call.run();
        return null;
    }

    static Object throwFirst(Map<Integer, TrivetException> failures) {
        if (!failures.isEmpty()) {
            throw failures.values().iterator().next();
        }
        return null;
    }

    static JsonObject texts(Map<String, KeyValue> entries) {
        JsonObject texts = new JsonObject();
        entries.forEach((key, entry) -> texts.put(key, entry.text()));
        return texts;
    }

    static Map<?, ?> addVisit(Map<?, ?> old) {
        Map<Object, Object> changed = new HashMap<>(old);
        changed.put("visits", (Integer) old.get("visits") + 1);
        return changed;
    }
}
