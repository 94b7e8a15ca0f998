/**
 * Checks a cluster for {@code trivet doctor}. {@link io.trivet.doctor.Doctor} collects the facts of all nodes, and
 * {@code Diagnosis} judges them without any I/O.
 */
package io.trivet.doctor;
