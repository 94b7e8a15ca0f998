package io.trivet.k8s;

import java.util.stream.Stream;

/**
 * A text replacement that breaks a rendered overlay in a way that a check must detect.
 *
 * @param problem a fragment of the expected message
 */
record ManifestMistake(String problem, String overlay, String original, String replacement) {
    static Stream<ManifestMistake> all() {
        return Stream.of(
                        selectors(),
                        ports(),
                        environment(),
                        volumes(),
                        security(),
                        secrets(),
                        memory(),
                        lifecycle(),
                        spread(),
                        network())
                .flatMap(mistakes -> mistakes);
    }

    private static ManifestMistake minikube(String problem, String original, String replacement) {
        return new ManifestMistake(problem, "minikube", original, replacement);
    }

    private static ManifestMistake production(String problem, String original, String replacement) {
        return new ManifestMistake(problem, "production", original, replacement);
    }

    private static Stream<ManifestMistake> selectors() {
        String spread = "            app.kubernetes.io/name: trivet\n        maxSkew";
        String spec = "selector:\n    app.kubernetes.io/component: worker";
        return Stream.of(
                minikube("Service workers selects nothing", spec, spec + "s"),
                minikube("the workers' Service peers is missing", "serviceName: workers", "serviceName: peers"),
                production(
                        "unknown target wroker",
                        "kind: StatefulSet\n    name: worker",
                        "kind: StatefulSet\n    name: wroker"),
                production(
                        "must select exactly one workload",
                        "selector:\n    matchLabels:\n      app.kubernetes.io/component: controller\n",
                        "selector:\n    matchLabels:\n"),
                minikube("has a spread rule", "            app.kubernetes.io/component: worker\n" + spread, spread),
                new ManifestMistake(
                        "ServiceMonitor selects 0 Services",
                        "complete",
                        "matchLabels:\n      app.kubernetes.io/component: members",
                        "matchLabels:\n      app.kubernetes.io/component: nobody"),
                new ManifestMistake(
                        "ServiceMonitor scrapes port",
                        "complete",
                        "path: /metrics\n    port: http",
                        "path: /metrics\n    port: web"));
    }

    private static Stream<ManifestMistake> ports() {
        return Stream.of(
                minikube("targets port web", "targetPort: http", "targetPort: web"),
                minikube("where nothing is served", "path: /health/ready", "path: /healthz"),
                minikube(
                        "which it does not declare",
                        "path: /health/ready\n            port: http",
                        "path: /health/ready\n            port: web"),
                minikube(
                        "scraped at a port or path without metrics",
                        "prometheus.io/path: /metrics",
                        "prometheus.io/path: /prometheus"),
                minikube("which no container declares", "- port: 5702", "- port: 5703"),
                new ManifestMistake(
                        "nothing is served at /figures",
                        "complete",
                        "path: /metrics\n    port",
                        "path: /figures\n    port"));
    }

    private static Stream<ManifestMistake> environment() {
        return Stream.of(
                minikube("which is not defined earlier", "$(NAMESPACE)", "$(LATER)"),
                minikube(
                        "there is no ConfigMap",
                        "configMapRef:\n            name: settings",
                        "configMapRef:\n            name: other"),
                production("missing key password of Secret", "key: postgres-password", "key: password"),
                minikube(
                        "TRIVET_POSTGRES_PASSWORD is set in plain text",
                        "name: TRIVET_POSTGRES_PASSWORD\n          valueFrom:\n            secretKeyRef:\n"
                                + "              key: postgres-password\n              name: trivet",
                        "name: TRIVET_POSTGRES_PASSWORD\n          value: trivet"),
                minikube("variables such as TRIVET_PORT", "enableServiceLinks: false", "enableServiceLinks: true"),
                minikube("TRIVET_REPLACE", "TRIVET_REPLACE_AFTER: 45s", "TRIVET_REPLACE_AFTR: 45s"),
                minikube("REPLACE_AFTER", "TRIVET_REPLACE_AFTER: 45s", "TRIVET_REPLACE_AFTER: soon"),
                minikube("listens on port 5709 for 'bus'", "TRIVET_BUS_PORT: \"5702\"", "TRIVET_BUS_PORT: \"5709\""),
                minikube(
                        "does not listen on a reachable address",
                        "fieldPath: status.podIP",
                        "fieldPath: status.hostIP"),
                minikube(
                        "SEED_NODES is not the headless Service",
                        "TRIVET_SEED_NODES: members:5701",
                        "TRIVET_SEED_NODES: trivet:5701"),
                minikube(
                        "SEED_NODES is not the headless Service",
                        "publishNotReadyAddresses: true",
                        "publishNotReadyAddresses: false"),
                minikube("by the name of its Service", "trivet.$(NAMESPACE).svc", "kv.$(NAMESPACE).svc"),
                minikube("by the name of its Service", "workers.$(NAMESPACE).svc,", "workers,"),
                minikube("by a name in MORE_HOSTS", "$(MORE_HOSTS),", ""),
                minikube(
                        "map voter worker-5 is not a worker",
                        "worker-0,worker-1,worker-2",
                        "worker-0,worker-1,worker-5"),
                minikube("does not match the 5 workers", "replicas: 4", "replicas: 5"),
                production("does not match the 3 workers", "minReplicas: 4", "minReplicas: 3"));
    }

    private static Stream<ManifestMistake> volumes() {
        return Stream.of(
                minikube(
                        "mounts the volumes",
                        "/var/run/postgresql\n          name: postgres-run",
                        "/var/run/postgresql\n          name: run"),
                minikube("cannot write to /tmp", "mountPath: /tmp", "mountPath: /var/tmp"),
                minikube("cannot write to /var/run/postgresql", "mountPath: /var/run/postgresql", "mountPath: /run"),
                minikube(
                        "is lost with its pod",
                        "mountPath: /var/lib/postgresql/data\n          name: data",
                        "mountPath: /var/lib/postgresql/data\n          name: postgres-tmp"),
                minikube(
                        "PGDATA is not below the mount", "/var/lib/postgresql/data/pgdata", "/var/lib/postgresql/data"),
                minikube("does not belong to the group", "fsGroup: 999", "fsGroup: 10001"));
    }

    private static Stream<ManifestMistake> security() {
        return Stream.of(
                minikube("does not enforce the restricted security level", "enforce: restricted", "enforce: baseline"),
                minikube(
                        "mounts a service account token",
                        "automountServiceAccountToken: false",
                        "automountServiceAccountToken: true"),
                minikube("may run as root", "runAsNonRoot: true", "runAsNonRoot: false"),
                minikube("may write to its image", "readOnlyRootFilesystem: true", "readOnlyRootFilesystem: false"),
                minikube("has capabilities", "drop:\n            - ALL", "drop:\n            - KILL"),
                minikube("does not run as the image's user", "runAsUser: 10001", "runAsUser: 10002"));
    }

    private static Stream<ManifestMistake> secrets() {
        return Stream.of(
                minikube("exactly the rights", "- patch", "- list"),
                minikube("does not use the mounted certificate", "mountPath: /secrets/certs/node", "mountPath: /certs"),
                minikube("can read the authority's key", "secretName: trivet-certs", "secretName: trivet-authority"),
                minikube("Service trivet targets port http, which issuer", "name: trivet-issuer", "name: trivet"),
                production("has no token", "name: TRIVET_OPERATOR_TOKEN", "name: TOKEN"),
                new ManifestMistake(
                        "exactly one writer",
                        "complete",
                        "- kubernetes-issuer",
                        "- kubernetes-issuer\n        - trivet"),
                new ManifestMistake("does not use the mounted users", "complete", "users/users.json", "users.json"),
                new ManifestMistake("scraped over https", "complete", "scheme: HTTPS", "scheme: HTTP"));
    }

    private static Stream<ManifestMistake> memory() {
        return Stream.of(
                minikube(
                        "equal values for memory",
                        "requests:\n            cpu: 100m\n            memory: 512Mi",
                        "requests:\n            cpu: 100m\n            memory: 256Mi"),
                production("may use a heap of", "MaxDirectMemorySize=256m", "MaxDirectMemorySize=512m"),
                production("shared buffers do not fit", "shared_buffers=512MB", "shared_buffers=1536MB"));
    }

    private static Stream<ManifestMistake> lifecycle() {
        return Stream.of(
                minikube("not probed with /trivet/alive", "/trivet/alive", "/bin/true"),
                minikube("not probed at /health/ready", "path: /health/ready", "path: /health/live"),
                minikube(
                        "killed after less than 60 s of failed probes",
                        "failureThreshold: 6\n          periodSeconds: 10",
                        "failureThreshold: 3\n          periodSeconds: 10"),
                minikube("PostgreSQL is killed when it is slow", "failureThreshold: 900", "failureThreshold: 30"),
                minikube("has no valid preStop hook", "/trivet/leave", "/trivet/left"),
                minikube(
                        "killed before a graceful shutdown can finish",
                        "terminationGracePeriodSeconds: 150",
                        "terminationGracePeriodSeconds: 130"),
                minikube("start before its worker", "restartPolicy: Always\n", "\n"),
                minikube(
                        "PostgreSQL is reachable from outside its pod",
                        "listen_addresses=127.0.0.1",
                        "listen_addresses=*"),
                minikube(
                        "must start in parallel", "podManagementPolicy: Parallel", "podManagementPolicy: OrderedReady"),
                minikube("before the previous one regains", "minReadySeconds: 10", "minReadySeconds: 0"),
                minikube("deleted with their workers", "whenScaled: Retain", "whenScaled: Delete"),
                minikube("more than one worker may be evicted", "maxUnavailable: 1\n", "maxUnavailable: 2\n"),
                production(
                        "workers is set twice",
                        "podManagementPolicy: Parallel",
                        "podManagementPolicy: Parallel\n  replicas: 4"),
                production("removed without being drained", "selectPolicy: Disabled", "selectPolicy: Max"),
                production("no container wroker", "container: worker", "container: wroker"),
                minikube(
                        "PostgreSQL is killed when it is slow",
                        "startupProbe:\n          exec:\n            command:\n            - pg_isready",
                        "livenessProbe:\n          exec:\n            command:\n            - pg_isready"));
    }

    private static Stream<ManifestMistake> spread() {
        String machine = "topologyKey: kubernetes.io/hostname";
        String zone = "topologyKey: topology.kubernetes.io/zone";
        String budget = "  name: controller\n  namespace: trivet\nspec:\n  maxUnavailable";
        return Stream.of(
                minikube("two workers may be put on one machine", machine, zone),
                production("two workers may be put on one machine", machine, zone),
                production("all controllers may be put on one machine", machine, zone),
                production("there are 1 controllers", "replicas: 2", "replicas: 1"),
                production("all controllers may be evicted", budget, budget.replace("controller", "nobody")),
                minikube("workers are not spread over zones", zone, machine),
                minikube("workers are not spread over zones", "ScheduleAnyway", "DoNotSchedule"),
                minikube("do not get their zone", "name: TRIVET_ZONE", "name: ZONE"));
    }

    private static Stream<ManifestMistake> network() {
        return Stream.of(
                minikube(
                        "has no default-deny policy",
                        "policyTypes:\n  - Ingress\n  - Egress",
                        "policyTypes:\n  - Ingress"),
                minikube("allows public ingress on [TCP 5701]", "- port: 8000", "- port: 5701"),
                minikube(
                        "allows public ingress on [all]",
                        "ingress:\n  - ports:\n    - port: 8000\n      protocol: TCP",
                        "ingress:\n  - {}"),
                minikube("allows cluster ingress on [TCP 5432", "- port: 5701", "- port: 5432"),
                minikube(
                        "allows cluster egress",
                        "  egress:\n  - ports:\n    - port: 8000\n      protocol: TCP\n",
                        "  egress:\n  - ports:\n"),
                minikube("allows public egress on [TCP 53]", "protocol: UDP", "protocol: TCP"),
                minikube(
                        "allows public egress on [TCP 53, TCP many, UDP 53]",
                        "- ports:\n    - port: 53\n",
                        "- ports:\n    - port: 5000\n      endPort: 6000\n      protocol: TCP\n    - port: 53\n"),
                new ManifestMistake(
                        "worker allows public egress on [TCP 53, UDP 53]",
                        "production-outside",
                        "- port: 5432",
                        "- port: 53"));
    }
}
