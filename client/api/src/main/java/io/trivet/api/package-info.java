/** The options, results and exceptions of both Java clients. They depend only on Java itself. */
@NullMarked
package io.trivet.api;

import org.jspecify.annotations.NullMarked;
