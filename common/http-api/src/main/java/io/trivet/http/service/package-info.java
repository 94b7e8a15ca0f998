/** Key-value logic that the endpoints share. Start with {@code KeyValueService}. */
package io.trivet.http.service;
