/** Random faults under random operations, for {@code ChaosIT}. Start reading at {@code ChaosRun}. */
package io.trivet.system.chaos;
