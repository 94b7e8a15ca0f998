/** Connects {@link io.trivet.junit5.WithTrivet} with the tests of a Spring Boot application. */
package io.trivet.spring.test;
