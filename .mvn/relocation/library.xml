<?xml version="1.0" encoding="UTF-8"?>
<!-- Redirects the coordinates of earlier releases to the current version. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.everbook</groupId>
  <artifactId>${project.artifactId}</artifactId>
  <version>${earlier.version}</version>
  <packaging>pom</packaging>
  <distributionManagement>
    <relocation>
      <version>${project.version}</version>
      <message>Change the version of this dependency to ${project.version}.</message>
    </relocation>
  </distributionManagement>
</project>
