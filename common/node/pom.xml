<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.trivet</groupId>
    <artifactId>trivet-common</artifactId>
    <version>2.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>trivet-node</artifactId>
  <name>Trivet node</name>
  <description>Connects HTTP and the cluster, and starts a node</description>

  <dependencies>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-cluster</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-http-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-consul</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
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
