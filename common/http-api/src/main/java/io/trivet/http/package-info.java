/** The HTTP API that every node serves. Start with {@code ApiRoutes}, which lists all routes. */
package io.trivet.http;
