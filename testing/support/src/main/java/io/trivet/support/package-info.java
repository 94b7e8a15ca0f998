/** Helpers that the benchmark, the system tests and the browser tests share. */
package io.trivet.support;
