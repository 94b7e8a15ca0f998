package io.trivet.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Registers the {@link TrivetExtension} and describes its cluster. Nested test classes inherit the description. */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(TrivetExtension.class)
public @interface WithTrivet {
    /** The number of workers. See {@link TrivetClusterOptions#setWorkers}. */
    int workers() default 1;

    /** The number of controllers. See {@link TrivetClusterOptions#setControllers}. */
    int controllers() default 0;

    /** Settings for the nodes, such as {@code "MAX_VALUE_SIZE=1KiB"}. */
    String[] settings() default {};

    /** Whether the keys stay until the last test of the class has run. By default they are deleted after each test. */
    boolean keepData() default false;
}
