<?xml version="1.0" encoding="UTF-8"?>
<!-- For the test of the -cluster option: keeps Hazelcast from looking for other nodes. -->
<hazelcast xmlns="http://www.hazelcast.com/schema/config">
  <network>
    <port auto-increment="true">15701</port>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
    </join>
    <interfaces enabled="true">
      <interface>127.0.0.1</interface>
    </interfaces>
  </network>
</hazelcast>
