<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.trivet</groupId>
    <artifactId>trivet</artifactId>
    <version>2.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>trivet-system-tests</artifactId>
  <name>Trivet system tests</name>
  <description>Crashes, pauses, overload, attacks and chaos on real clusters</description>

  <properties>
    <!-- One test at a time, because two clusters on one machine would starve each other. -->
    <tests.forks>1</tests.forks>
    <reuseForks>false</reuseForks>
    <!-- The clients share the CPU with the nodes, and a long collection would look like a pause of the cluster. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn32m</argLine>
    <!-- These tests take minutes, so show their progress. -->
    <tests.hideOutput>false</tests.hideOutput>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-distribution</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-junit5</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Checks the histories of the clients. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-simulation</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-test-support</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-core-protocol</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-cluster</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
