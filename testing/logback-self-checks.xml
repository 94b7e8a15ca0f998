<?xml version="1.0" encoding="UTF-8"?>
<!-- Every node that a test starts inherits LOGBACK_INCLUDE, which names this file. So all of them report their failed
     self-checks to one log, which SelfCheckFailures reads after the test. -->
<included>
  <appender name="self-checks" class="ch.qos.logback.core.FileAppender">
    <file>${SELF_CHECK_LOG}</file>
    <encoder>
      <charset>US-ASCII</charset>
      <pattern>%d %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.trivet.core.consensus.protocol.ConsensusListener">
    <appender-ref ref="self-checks"/>
  </logger>
  <!-- Conflicting rows are logged here. -->
  <logger name="io.trivet.core.consensus.protocol.RowDamage.UNREPAIRABLE">
    <appender-ref ref="self-checks"/>
  </logger>
</included>
