/** Queues, writes and rotates the audit log. Start reading at {@link io.trivet.audit.AuditLog}. */
package io.trivet.audit;
