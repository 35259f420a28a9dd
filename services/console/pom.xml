<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.everbook</groupId>
    <artifactId>everbook-replication-parent</artifactId>
    <version>0.4.0</version>
    <relativePath>../../replication</relativePath>
  </parent>
  <artifactId>everbook-console</artifactId>
  <name>Everbook Console</name>
  <description>Prometheus metrics, health checks and the web console.</description>

  <properties>
    <module.name>io.everbook.console</module.name>
    <unpublished>false</unpublished>
    <relocation.phase>install</relocation.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-perpetuals</artifactId>
    </dependency>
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
      <artifactId>everbook-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exporter-httpserver</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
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
                <source>../../replication/site/src/testFixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
