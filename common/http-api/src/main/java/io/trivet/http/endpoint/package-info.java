/** The endpoints, grouped as in {@code openapi.yaml}. Start with {@code KeyEndpoints}. */
package io.trivet.http.endpoint;
