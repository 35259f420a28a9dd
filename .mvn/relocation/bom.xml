<?xml version="1.0" encoding="UTF-8"?>
<!-- Maven does not follow the relocation of an imported BOM, so the old version imports the current one. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.everbook</groupId>
  <artifactId>${project.artifactId}</artifactId>
  <version>${earlier.version}</version>
  <packaging>pom</packaging>
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.everbook</groupId>
        <artifactId>everbook-bom</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
