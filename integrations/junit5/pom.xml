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

  <artifactId>trivet-junit5</artifactId>
  <name>Trivet test kit</name>
  <description>Real Trivet clusters for the tests of your application</description>

  <properties>
    <release.skipLibrary>false</release.skipLibrary>
  </properties>

  <dependencies>
    <!-- Brings the PostgreSQL binaries for the user's platform. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-postgres</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Users do not inherit the server. It is copied into this jar, and runs on a class path of its own. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-launcher</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- The jar contains the server's libraries. -->
    <resources>
      <resource>
        <directory>../../deploy/distribution/src/main</directory>
        <includes>
          <include>THIRD-PARTY</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>server</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>compile</includeScope>
              <excludeGroupIds>io.zonky,org.junit,org.opentest4j,org.apiguardian</excludeGroupIds>
              <outputDirectory>${project.build.outputDirectory}/io/trivet/junit5/server</outputDirectory>
              <!-- A new version of a library replaces the old file. -->
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- The server's jars are already compressed. -->
            <compress>false</compress>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
