package io.trivet.repository;

import static io.trivet.fixture.TestRun.ROOT;
import static io.trivet.repository.ApiBaseline.REQUIRES;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * Guards the public API of the published libraries. It lets the compiler read their sources, because no class path has
 * them all. A type of a missing library, such as Spring, appears under its simple name.
 */
final class JavaApiTest {
    /** Only Trivet implements these interfaces, so they may get new methods. All others are for users to implement. */
    private static final Pattern IMPLEMENTED_BY_TRIVET =
            Pattern.compile("api\\.(KeyValue|KeyVersions\\.Version|TransactionResult)"
                    + "|client\\.(BackupDownload|Batch|KeyView|KeyWatch|LeaderElection(\\.Observation)?|Lease"
                    + "|LockRequest|Transaction|TrivetAdmin|TrivetClient|TrivetLock)");

    private static final Pattern USUAL_PACKAGE =
            Pattern.compile("\\b(io\\.trivet\\.|java(\\.[a-z]+)+\\.(?=[A-Z])|io\\.)");
    private static final Pattern OBJECT_METHOD =
            Pattern.compile("toString\\(\\)|hashCode\\(\\)|equals\\(java.lang.Object\\)");

    /** This annotation is not part of a signature, and JDKs print it in different places. */
    private static final String NULLABLE = "@org.jspecify.annotations.Nullable ";

    private final Set<String> facts = new HashSet<>();

    @Test
    void theApiStaysCompatible() throws IOException {
        List<Path> sources = RepositoryFiles.endingWith(".java").stream()
                .filter(file -> ROOT.relativize(file)
                        .toString()
                        .replace('\\', '/')
                        .matches("(client|integrations)/[^/]+/src/main/java/.*"))
                .toList();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null,
                    files,
                    missingLibrary -> {},
                    List.of("-proc:none"),
                    null,
                    files.getJavaFileObjectsFromPaths(sources));
            Set<String> packages = new HashSet<>();
            task.parse().forEach(unit -> packages.add(unit.getPackageName().toString()));
            packages.stream()
                    .filter(name -> !name.contains(".impl"))
                    .forEach(name -> addTypesIn(task.getElements().getPackageElement(name)));
        }
        ApiBaseline.verify("java-api.txt", facts);
    }

    private void addTypesIn(Element parent) {
        for (TypeElement type : ElementFilter.typesIn(parent.getEnclosedElements())) {
            if (isVisible(type)) {
                String name = shorten(type.getQualifiedName());
                facts.add(name);
                add(name + " is " + type.getKind().name().toLowerCase(Locale.ROOT) + typeParameters(type));
                addDemands(name, type);
                addMembers(name, type);
                addTypesIn(type);
            }
        }
    }

    private void addDemands(String name, TypeElement type) {
        if (type.getModifiers().contains(Modifier.FINAL) || type.getModifiers().contains(Modifier.SEALED)) {
            add(name + REQUIRES + "no subclasses");
        } else if (!IMPLEMENTED_BY_TRIVET.matcher(name).matches()) {
            if (type.getModifiers().contains(Modifier.ABSTRACT)) {
                add(name + REQUIRES + "an implementation");
            }
            type.getInterfaces().forEach(parent -> add(name + REQUIRES + "the methods of " + parent));
            ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                    .filter(method ->
                            method.getModifiers().contains(Modifier.ABSTRACT) && method.getDefaultValue() == null)
                    .forEach(method -> add(name + REQUIRES + method));
        }
    }

    /** The members of a hidden superclass count as members of the visible class. */
    private void addMembers(String name, TypeElement type) {
        for (Element member : type.getEnclosedElements()) {
            boolean isFieldOrCode = member.getKind().isField() || member instanceof ExecutableElement;
            if (isVisible(member)
                    && isFieldOrCode
                    && !OBJECT_METHOD.matcher(member.toString()).matches()) {
                add(name + "#" + signature(member));
            }
        }
        Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                .forEach(parent -> {
                    if (parent.getKind() == TypeKind.DECLARED && !isVisible(((DeclaredType) parent).asElement())) {
                        addMembers(name, (TypeElement) ((DeclaredType) parent).asElement());
                    } else if (parent.getKind() != TypeKind.NONE
                            && !parent.toString().equals("java.lang.Object")) {
                        add(name + " extends " + parent);
                    }
                });
    }

    private static String signature(Element member) {
        String modifiers = (member.getModifiers().contains(Modifier.STATIC) ? " static" : "")
                + (member.getModifiers().contains(Modifier.PROTECTED) ? " protected" : "");
        if (member instanceof ExecutableElement method) {
            String parameters = member.toString().substring(member.toString().indexOf('('));
            return method.getSimpleName() + typeParameters(method) + parameters + ": " + method.getReturnType()
                    + modifiers + (method.getThrownTypes().isEmpty() ? "" : " throws " + method.getThrownTypes());
        }
        return member + ": " + member.asType() + modifiers;
    }

    private static String typeParameters(Parameterizable element) {
        return element.getTypeParameters().stream()
                .map(parameter -> "<" + parameter + " extends " + parameter.getBounds() + ">")
                .collect(Collectors.joining())
                .replace(NULLABLE, "")
                .replace(" extends java.lang.Object", "");
    }

    private static boolean isVisible(Element element) {
        return element.getModifiers().contains(Modifier.PUBLIC)
                || element.getModifiers().contains(Modifier.PROTECTED);
    }

    private void add(String fact) {
        facts.add(shorten(fact.replace(NULLABLE, "")));
    }

    private static String shorten(CharSequence text) {
        return USUAL_PACKAGE.matcher(text).replaceAll("");
    }
}
