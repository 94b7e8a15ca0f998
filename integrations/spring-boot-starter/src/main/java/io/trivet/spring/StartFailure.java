package io.trivet.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Ends the start of an application. Spring Boot prints the problem and the advice instead of a stack trace. */
final class StartFailure extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final String problem;
    private final String advice;

    StartFailure(String problem, String advice, Throwable cause) {
        super(problem + " " + advice, cause);
        this.problem = problem;
        this.advice = advice;
    }

    static final class Analyzer extends AbstractFailureAnalyzer<StartFailure> {
        @Override
        protected FailureAnalysis analyze(Throwable root, StartFailure failure) {
            return new FailureAnalysis(failure.problem, failure.advice, failure);
        }
    }
}
