/** Small tools that know nothing about Trivet: waiting, progress messages and parallel jobs. */
package io.trivet.system.support;
