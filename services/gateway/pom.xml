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
  <artifactId>everbook-gateway</artifactId>
  <name>Everbook Gateway</name>
  <description>A gateway that offers FIX 4.4 and a JSON API over HTTP and WebSocket.</description>

  <properties>
    <module.name>io.everbook.gateway</module.name>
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
      <artifactId>everbook-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quickfixj</groupId>
      <artifactId>quickfixj-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-haproxy</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <!-- Generates the C++ codecs of the binary example. -->
    <dependency>
      <groupId>uk.co.real-logic</groupId>
      <artifactId>sbe-tool</artifactId>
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
                <source>../../matching-engine/src/testFixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Unpacks only the FIX 4.4 dictionary. The full jar has 22 MB of classes for all FIX versions. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>dictionary</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.quickfixj</groupId>
                  <artifactId>quickfixj-messages-all</artifactId>
                  <version>${quickfixj.version}</version>
                  <includes>FIX44.xml</includes>
                  <outputDirectory>${project.build.outputDirectory}/io/everbook/gateway/fix</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
