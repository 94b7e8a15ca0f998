package io.trivet.spring.test;

import io.trivet.junit5.WithTrivet;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.util.ReflectionTestUtils;

/** Lets a test start only after the application has noticed that the settings of the previous test are gone. */
final class CurrentSettingsListener implements TestExecutionListener {
    private static final String REFRESHER = "trivetConfigRefresher";

    @Override
    public void beforeTestMethod(TestContext test) {
        if (TestContextAnnotationUtils.hasAnnotation(test.getTestClass(), WithTrivet.class)
                && test.getApplicationContext().containsBean(REFRESHER)) {
            // The method is not part of the starter's API.
            ReflectionTestUtils.invokeMethod(test.getApplicationContext().getBean(REFRESHER), "awaitCurrent");
        }
    }
}
