/** Runs a controller on Vert.x. Start with {@code ControllerServer}. The decisions are in {@code role}. */
package io.trivet.controller;
