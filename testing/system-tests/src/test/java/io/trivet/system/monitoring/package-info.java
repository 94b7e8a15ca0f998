/** Tests the alerts and the dashboard of deploy/monitoring with a real Prometheus. */
package io.trivet.system.monitoring;
