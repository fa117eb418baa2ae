<?xml version="1.0" encoding="UTF-8"?>
<!-- The POM of akkad-embed. The main build packs the jars (build.xml) and fills in the settings between at signs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>@group@</groupId>
  <artifactId>akkad-embed</artifactId>
  <version>@version@</version>

  <name>akkad-embed</name>
  <description>An etcd v3 cluster inside the JVM of a test: no Docker, no dependencies.</description>
  <url>@url@</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <comments>The libraries inside have their own licences: see META-INF/akkad/THIRD-PARTY.txt.</comments>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The akkad project</name>
      <url>@url@</url>
    </developer>
  </developers>
  <scm>
    <connection>scm:git:@git@</connection>
    <url>@url@</url>
  </scm>
</project>
