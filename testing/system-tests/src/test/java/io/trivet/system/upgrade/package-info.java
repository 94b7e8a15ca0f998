/** The steps, clients and checks of a rolling upgrade. */
package io.trivet.system.upgrade;
