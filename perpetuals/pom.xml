<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.everbook</groupId>
    <artifactId>everbook</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>everbook-perpetuals</artifactId>
  <name>Everbook Perpetuals</name>
  <description>Linear perpetual futures, as an extension of the engine.</description>

  <properties>
    <module.name>io.everbook.perpetuals</module.name>
    <unpublished>false</unpublished>
    <relocation.phase>install</relocation.phase>
    <argLine>${jvm.engine.tests}</argLine>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-matching-engine</artifactId>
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
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
