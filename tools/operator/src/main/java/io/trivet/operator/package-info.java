/** The Kubernetes operator. Its code blocks, on the threads of the Java Operator SDK. */
package io.trivet.operator;
