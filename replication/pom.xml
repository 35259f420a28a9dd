<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.everbook</groupId>
    <artifactId>everbook</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>everbook-replication-parent</artifactId>
  <packaging>pom</packaging>
  <name>Everbook Replication</name>
  <description>What clients, sites, operators and rehearsals need of several sites.</description>

  <modules>
    <module>client</module>
    <module>site</module>
    <module>gateway</module>
    <module>console</module>
    <module>launcher</module>
    <module>testkit</module>
  </modules>

  <properties>
    <!-- The tests share their cores with the sites that they start; the optimizing compiler would take them. -->
    <argLine>-XX:TieredStopAtLevel=1</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>${maven.multiModuleProjectDirectory}/replication/src/test/resources</directory>
      </testResource>
    </testResources>
    <plugins>
      <!-- What the tests of several modules use; each compiles it for itself, so that no jar of tests is published. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-fixtures</id>
            <phase>validate</phase>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/testFixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
