/** Sends all reads of many keys to real nodes, and has each answer judged. Start at {@code AnswerLoad}. */
package io.trivet.system.answers;
