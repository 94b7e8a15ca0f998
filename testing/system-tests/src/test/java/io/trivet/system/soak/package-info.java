/** The parts of {@code SoakIT}, which uses all features at once for hours. */
package io.trivet.system.soak;
