/** Runs the links to other sites while this controller is active. */
package io.trivet.controller.sites;
