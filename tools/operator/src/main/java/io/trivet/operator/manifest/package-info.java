/** Turns a resource's spec into Kubernetes objects, without calling Kubernetes. */
package io.trivet.operator.manifest;
