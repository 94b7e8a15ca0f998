<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="io.trivet.telemetry.LogRateLimit"/>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp{NONE}%n</pattern>
    </encoder>
  </appender>

  <!-- Hazelcast logs every connection and membership change. Trivet logs the relevant events itself. -->
  <logger name="com.hazelcast" level="ERROR"/>
  <!-- These errors are also thrown as exceptions. -->
  <logger name="com.hazelcast.instance.AddressPicker" level="OFF"/>
  <!-- This one fails if a process leaves just after it has joined, as "trivet refill" does. A later use creates the proxy. -->
  <logger name="com.hazelcast.spi.impl.proxyservice.impl.operations.PostJoinProxyOperation" level="OFF"/>
  <!-- These warnings are about nodes that went away. The affected requests report their own timeouts. -->
  <logger name="io.vertx.core.eventbus.impl.clustered" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>

  <root level="INFO">
    <appender-ref ref="console"/>
  </root>

  <!-- This variable can name a file with further appenders and loggers. -->
  <include optional="true" file="${LOGBACK_INCLUDE:-/nonexistent}"/>
</configuration>
