<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.everbook</groupId>
    <artifactId>everbook-replication-parent</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>everbook-replication</artifactId>
  <name>Everbook Site</name>
  <description>A site of a replicated exchange on Aeron Cluster, and its feeds.</description>

  <properties>
    <module.name>io.everbook.site</module.name>
    <unpublished>false</unpublished>
    <relocation.phase>install</relocation.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-matching-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>net.openhft</groupId>
      <artifactId>affinity</artifactId>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-fixtures</id>
            <configuration>
              <sources combine.children="append">
                <source>../client/src/testFixtures/java</source>
                <source>../../matching-engine/src/testFixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>smoke</id>
            <phase>${smoke.phase}</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>smoke</groups>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
