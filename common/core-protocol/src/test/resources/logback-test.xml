<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg %kvp{NONE}%n</pattern>
    </encoder>
  </appender>
  <logger name="com.hazelcast" level="${trivet.test.hazelcast:-ERROR}"/>
  <logger name="com.hazelcast.instance.AddressPicker" level="OFF"/>
  <logger name="io.vertx.core.eventbus.impl.clustered" level="ERROR"/>
  <root level="${trivet.test.log:-WARN}">
    <appender-ref ref="console"/>
  </root>
  <include optional="true" file="${LOGBACK_INCLUDE:-/nonexistent}"/>
</configuration>
