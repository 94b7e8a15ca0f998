/** The Spring Boot starter. Start with {@link io.trivet.spring.TrivetProperties}. */
package io.trivet.spring;
