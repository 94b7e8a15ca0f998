<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.trivet</groupId>
    <artifactId>trivet</artifactId>
    <version>2.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>trivet-common</artifactId>
  <packaging>pom</packaging>
  <name>Trivet common</name>
  <description>The code that workers and controllers share</description>

  <modules>
    <module>core-protocol</module>
    <module>runtime</module>
    <module>certificates</module>
    <module>postgres</module>
    <module>security</module>
    <module>cluster</module>
    <module>http-api</module>
    <module>consul</module>
    <module>node</module>
  </modules>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The modules share their fixtures through test jars. A module of fixtures would make a cycle. -->
            <id>tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Maven needs these jars even if maven.test.skip leaves them empty. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
