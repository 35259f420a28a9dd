<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.everbook</groupId>
    <artifactId>everbook-replication-parent</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>everbook-launcher</artifactId>
  <name>Everbook Launcher</name>
  <description>The everbook command line for running and administering an exchange.</description>

  <properties>
    <module.name>io.everbook.cli</module.name>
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
      <artifactId>everbook-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-console</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-history</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-perpetuals</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <!-- Decodes messages by the schema itself, for the commands that show journals. -->
    <dependency>
      <groupId>uk.co.real-logic</groupId>
      <artifactId>sbe-tool</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <!-- The S3 client of backups. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>apache5-client</artifactId>
    </dependency>
    <dependency>
      <groupId>me.tongfei</groupId>
      <artifactId>progressbar</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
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
                <source>../client/src/testFixtures/java</source>
                <source>../site/src/testFixtures/java</source>
                <source>../gateway/src/testFixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
