<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.trivet</groupId>
    <artifactId>trivet-common</artifactId>
    <version>2.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>trivet-core-protocol</artifactId>
  <name>Trivet core protocol</name>
  <description>The protocol, without clocks, threads or I/O of its own</description>

  <properties>
    <tests.quickForks>2</tests.quickForks>
  </properties>

  <dependencies>
    <!-- Only for KeyHash, with which the clients find a key's partition too. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Only for its futures. -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
