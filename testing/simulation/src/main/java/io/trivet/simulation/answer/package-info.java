/**
 * Judges every read of many keys and every stream, in the simulation and on real nodes. It uses no class of the
 * product, so that it cannot repeat the product's mistakes. Start at {@link io.trivet.simulation.answer.AnswerCheck}.
 */
package io.trivet.simulation.answer;
