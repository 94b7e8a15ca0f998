/** The decisions of a controller, without any I/O of their own: the bootstrap, and each next cluster map. */
package io.trivet.controller.role;
