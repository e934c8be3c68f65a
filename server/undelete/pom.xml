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
  <artifactId>undelete</artifactId>
  <description>Finds deleted objects in the history and in backups, and stores them again</description>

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
      <artifactId>memory</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>json</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>kernel</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>controller-manager</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>http-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>encryption</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>dashboard</artifactId>
    </dependency>
  </dependencies>
</project>
