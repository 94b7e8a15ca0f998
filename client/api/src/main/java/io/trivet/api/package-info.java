/** The options, results and exceptions of both Java clients. They depend only on Java itself. */
package io.trivet.api;
