package io.trivet;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.lang.ArchRule;
import io.vertx.core.AsyncResult;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The rules that keep the core packages deterministic, so that one seed always gives the same simulation run. */
final class DeterminismRules {

    private final String root;
    private final String[] core;

    DeterminismRules(String root) {
        this.root = root;
        this.core = new String[] {root + ".core..", root + ".api.impl"};
    }

    List<ArchRule> all() {
        return List.of(
                coreIsPlainJava(),
                coreHasNoClock(),
                coreHasNoRandomSource(),
                coreHasStableIterationOrder(),
                coreHasNoThreads(),
                coreHasNoLocks(),
                coreHasNoInputOrOutput(),
                noStaticMutableState());
    }

    private ArchRule coreIsPlainJava() {
        return classes()
                .that(resideInAnyPackage(core))
                .should()
                .onlyDependOnClassesThat(resideInAPackage("java..")
                        .or(resideInAnyPackage(core))
                        .or(belongToAnyOf(Future.class, CompositeFuture.class, Promise.class, AsyncResult.class)))
                .because("production and simulation run the same classes");
    }

    private ArchRule coreHasNoClock() {
        return noClasses()
                .that(resideInAnyPackage(core))
                .should()
                .callMethodWhere(systemCall("currentTimeMillis", "nanoTime"))
                .orShould()
                .callMethodWhere(describe(
                        "reads the clock",
                        call -> call.getName().equals("now")
                                && call.getTargetOwner().getPackageName().startsWith("java.time")))
                .orShould()
                .dependOnClassesThat(assignableTo(Clock.class).or(assignableTo(InstantSource.class)))
                .because("time is handed in");
    }

    private ArchRule coreHasNoRandomSource() {
        return noClasses()
                .that(resideInAnyPackage(core))
                .should()
                .callConstructorWhere(describe(
                        "makes a random source", call -> call.getTargetOwner().isAssignableTo(RandomGenerator.class)))
                .orShould()
                .dependOnClassesThat(belongToAnyOf(ThreadLocalRandom.class, SecureRandom.class))
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callMethod(UUID.class, "randomUUID")
                .orShould()
                .callMethod(Collections.class, "shuffle", List.class)
                .orShould()
                .callMethodWhere(systemCall("identityHashCode"))
                .because("one seed must give one run: the source is handed in");
    }

    /** The iteration order of Set.of and Map.of differs between processes, unless they have only one entry. */
    private ArchRule coreHasStableIterationOrder() {
        return noClasses()
                .that(resideInAnyPackage(core))
                .should()
                .callMethodWhere(unordered(Set.class, 1))
                .orShould()
                .callMethodWhere(unordered(Map.class, 2))
                .orShould()
                .callMethod(Collectors.class, "toUnmodifiableSet")
                .because("one seed must give one run: take a list, a TreeMap or a LinkedHashMap");
    }

    private ArchRule coreHasNoThreads() {
        return noClasses()
                .that(resideInAnyPackage(core))
                .should()
                .dependOnClassesThat(assignableTo(Thread.class)
                        .or(assignableTo(ThreadLocal.class))
                        .or(assignableTo(Executor.class))
                        .or(assignableTo(ThreadFactory.class))
                        .or(assignableTo(Timer.class)))
                .because("the caller's event loop runs all core code");
    }

    /** The list of limits is the exception, because all threads of a node count in it. */
    private ArchRule coreHasNoLocks() {
        return classes()
                .that(resideInAnyPackage(core).and(not(resideInAPackage(root + ".core.limit"))))
                .should()
                .onlyDependOnClassesThat(not(resideInAPackage("java.util.concurrent.."))
                        .or(belongToAnyOf(TimeUnit.class, AtomicReference.class)))
                .because("a lane is one thread, and lanes share nothing");
    }

    private ArchRule coreHasNoInputOrOutput() {
        return noClasses()
                .that(resideInAnyPackage(core))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        "java.io..", "java.net..", "java.sql..", "java.nio.file..", "java.nio.channels.."))
                .orShould()
                .callMethodWhere(systemCall("getenv", "getProperty"))
                .because("network and storage are handed in");
    }

    private ArchRule noStaticMutableState() {
        return fields().that()
                .areDeclaredInClassesThat(resideInAPackage(root + ".."))
                .and()
                .areStatic()
                .should()
                .beFinal()
                .because("two nodes in one process must not share state");
    }

    private static DescribedPredicate<JavaMethodCall> systemCall(String... names) {
        return describe(
                "calls System's " + String.join(", ", names),
                call -> call.getTargetOwner().isEquivalentTo(System.class)
                        && List.of(names).contains(call.getName()));
    }

    private static DescribedPredicate<JavaMethodCall> unordered(Class<?> type, int parametersOfOneEntry) {
        return describe("makes a " + type.getSimpleName() + " of many", call -> {
            boolean many = call.getTarget().getRawParameterTypes().size() > parametersOfOneEntry
                    || call.getTarget().getRawParameterTypes().stream().anyMatch(JavaClass::isArray);
            return call.getTargetOwner().isEquivalentTo(type)
                    && (call.getName().equals("copyOf")
                            || call.getName().equals("ofEntries")
                            || call.getName().equals("of") && many);
        });
    }
}
