<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.binnacle</groupId>
    <artifactId>binnacle</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>spi</artifactId>
  <description>What a Binnacle plugin compiles against, and nothing else</description>

  <properties>
    <module.name>io.binnacle.spi</module.name>
    <skipTests>${unit-tests.in-build}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>test-support</artifactId>
    </dependency>
  </dependencies>
</project>
