<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <filter class="io.trivet.telemetry.LogRateLimit"/>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp{NONE}%n</pattern>
    </encoder>
  </appender>

  <!-- It tells of every connection and every member; io.trivet.node.cluster tells what of it matters. -->
  <logger name="com.hazelcast" level="ERROR"/>
  <!-- What it says here it throws as well. -->
  <logger name="com.hazelcast.instance.AddressPicker" level="OFF"/>
  <!-- A peer that went away. Whoever waited for it learns so from its own limit. -->
  <logger name="io.vertx.core.eventbus.impl.clustered" level="ERROR"/>
  <logger name="io.netty" level="WARN"/>

  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
