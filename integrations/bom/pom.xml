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

  <artifactId>trivet-bom</artifactId>
  <packaging>pom</packaging>
  <name>Trivet BOM</name>
  <description>The versions of Trivet's libraries</description>

  <properties>
    <release.skipLibrary>false</release.skipLibrary>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-junit5</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-postgres</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-shared-data</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-shedlock</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-client-blocking</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.trivet</groupId>
        <artifactId>trivet-spring-boot-starter-test</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <!-- Keeps the entries above, and omits those of the parent. -->
          <pomElements>
            <dependencyManagement>interpolate</dependencyManagement>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
