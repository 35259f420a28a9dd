<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.everbook</groupId>
    <artifactId>everbook-replication-parent</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>everbook-client</artifactId>
  <name>Everbook Client</name>
  <description>The client for a replicated exchange, with automatic failover, resending and gap recovery.</description>

  <properties>
    <module.name>io.everbook.client</module.name>
    <unpublished>false</unpublished>
    <relocation.phase>install</relocation.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.everbook</groupId>
      <artifactId>everbook-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
  </dependencies>
</project>
