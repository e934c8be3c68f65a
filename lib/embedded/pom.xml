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
  <artifactId>embedded</artifactId>
  <description>How a program runs control planes within its own JVM</description>

  <properties>
    <module.name>io.binnacle.embedded</module.name>
    <!-- The tests that use it may run on Java 17, and start the server as a process there. -->
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <skipTests>${unit-tests.in-build}</skipTests>
  </properties>

  <dependencies>
    <!-- Tests of others have this module on their class path, and shall get nothing with it. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>test-support</artifactId>
    </dependency>
  </dependencies>
</project>
