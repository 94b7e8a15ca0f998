<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.trivet</groupId>
    <artifactId>trivet</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>deploy</artifactId>
  <name>Trivet deploy</name>
  <description>The runnable jar, the local cluster, demos and end-to-end tests</description>

  <properties>
    <!-- The end-to-end tests take minutes. Run them with deploy/walk. -->
    <excludedGroups>walk</excludedGroups>
  </properties>

  <dependencies>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>worker-verticle</artifactId>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>controller-verticle</artifactId>
    </dependency>
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>embedded-postgres</artifactId>
    </dependency>

    <!-- Two launchers: the Vert.x 5 launcher, and the legacy launcher that supports "vertx run". -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-launcher-application</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-launcher-legacy-cli</artifactId>
    </dependency>

    <!-- Last on the class path, so that a node rarely searches the large jars of Bouncy Castle. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>certificates</artifactId>
    </dependency>

    <!-- End-to-end tests check client histories with the simulation's checker. -->
    <dependency>
      <groupId>io.trivet</groupId>
      <artifactId>common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For deploy/count-types. -->
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.core</artifactId>
      <version>${jacoco.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- trivet.jar needs lib/ in the same directory. Usage: java -jar trivet.jar VERTICLE -conf FILE -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <finalName>trivet</finalName>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <mainClass>io.vertx.launcher.application.VertxApplication</mainClass>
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
      <!-- Lists the contents of lib/ in target/trivet.cdx.json. Offline builds and "package" skip this step. -->
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>${cyclonedx-maven-plugin.version}</version>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>verify</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <outputFormat>json</outputFormat>
              <outputName>trivet.cdx</outputName>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
