<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.binnacle</groupId>
    <artifactId>binnacle</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mvcc</artifactId>
  <description>What the stores share, the memory store, and the store on a storage engine</description>

  <properties>
    <skipTests>${unit-tests.in-build}</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>spi</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>apimachinery</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>threads</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>spi-tck</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- For HangWatchdog. -->
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>test-support</artifactId>
    </dependency>
  </dependencies>
</project>
