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

  <artifactId>trivet-simulation</artifactId>
  <name>Trivet simulation</name>
  <description>Runs the protocol under random faults, and checks histories for linearizability</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <tests.quickForks>2</tests.quickForks>
    <!-- Mutants make self-checks fail on purpose. The simulation's invariants judge those failures. -->
    <tests.logback>/nonexistent</tests.logback>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-worker-verticle</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-controller-verticle</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-cluster</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <!-- For virtual time and in-memory storage. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-core-protocol</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- For the mutants of the HTTP layer. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-http-api</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-security</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>trivet-consul</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>simulation</finalName>
    <plugins>
      <!-- simulation.jar needs lib/ in the same directory. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <useBaseVersion>true</useBaseVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
