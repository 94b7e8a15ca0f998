package io.trivet.deploy;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Lists the top-level types whose code runs for a PUT and for a GET, on all nodes. {@code deploy/count-types} runs it.
 *
 * <p>It sets a breakpoint in every method and repeats the request. Only methods that run every time count, which leaves
 * out background work such as heartbeats.
 */
public final class RequestPathCounter {
    private static final int ROUNDS = 60;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<VirtualMachine> nodes = new ArrayList<>();

    private RequestPathCounter() {}

    /** Takes the URL of a key, followed by the process ids of the nodes. */
    public static void main(String[] args) throws Exception {
        RequestPathCounter counter = new RequestPathCounter();
        for (int i = 1; i < args.length; i++) {
            counter.attach(args[i]);
        }
        HttpRequest.Builder key = HttpRequest.newBuilder(URI.create(args[0])).timeout(Duration.ofSeconds(30));
        counter.printTypes(key.PUT(HttpRequest.BodyPublishers.ofString("ripe")).build());
        counter.printTypes(key.GET().build());
    }

    private void attach(String pid) throws Exception {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(candidate -> candidate.name().endsWith("ProcessAttach"))
                .findFirst()
                .orElseThrow();
        var arguments = connector.defaultArguments();
        arguments.get("pid").setValue(pid);
        nodes.add(connector.attach(arguments));
    }

    private void printTypes(HttpRequest request) throws Exception {
        // Breakpoints need loaded classes.
        for (int round = 0; round < ROUNDS; round++) {
            send(request);
        }
        List<BreakpointRequest> breakpoints = new ArrayList<>();
        nodes.forEach(node -> breakpoints.addAll(createBreakpoints(node)));
        for (int round = 0; round < ROUNDS; round++) {
            breakpoints.forEach(EventRequest::enable);
            send(request);
            breakpoints.forEach(EventRequest::disable);
            Set<String> hit = methodsHit();
            breakpoints.removeIf(breakpoint -> !hit.contains(methodName(breakpoint)));
        }
        List<String> types = breakpoints.stream()
                .map(breakpoint -> breakpoint.location().declaringType().name().replaceAll("\\$.*", ""))
                .distinct()
                .sorted()
                .map(name -> name.replaceAll(".*\\.", ""))
                .toList();
        System.out.printf(
                "%s passes through %d types:%n%s%n%n", request.method(), types.size(), String.join(" ", types));
    }

    private static List<BreakpointRequest> createBreakpoints(VirtualMachine node) {
        List<BreakpointRequest> breakpoints = node.allClasses().stream()
                .filter(type ->
                        type.name().startsWith("io.trivet.") && !type.name().contains("$$Lambda") && type.isPrepared())
                .flatMap(type -> type.methods().stream())
                .map(Method::location)
                .filter(Objects::nonNull)
                .map(node.eventRequestManager()::createBreakpointRequest)
                .toList();
        for (BreakpointRequest breakpoint : breakpoints) {
            breakpoint.setSuspendPolicy(EventRequest.SUSPEND_NONE);
            breakpoint.addCountFilter(1);
        }
        return breakpoints;
    }

    private Set<String> methodsHit() throws InterruptedException {
        Set<String> hit = new HashSet<>();
        for (VirtualMachine node : nodes) {
            for (EventSet events = node.eventQueue().remove(1);
                    events != null;
                    events = node.eventQueue().remove(1)) {
                events.stream()
                        .filter(event -> event.request() != null)
                        .forEach(event -> hit.add(methodName((BreakpointRequest) event.request())));
            }
        }
        return hit;
    }

    private static String methodName(BreakpointRequest breakpoint) {
        return breakpoint.location().method().toString();
    }

    private void send(HttpRequest request) throws Exception {
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IllegalStateException(request + " failed: " + response.body());
        }
    }
}
