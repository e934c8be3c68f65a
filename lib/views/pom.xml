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
  <artifactId>views</artifactId>
  <description>Typed views of Kubernetes objects, for plugins</description>

  <properties>
    <module.name>io.binnacle.views</module.name>
    <skipTests>${unit-tests.in-build}</skipTests>
  </properties>

  <dependencies>
    <!-- The server provides the SPI, so a plugin that bundles the views must not get a copy. -->
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>spi</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>test-support</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>views</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.executable}</executable>
              <sourceRoot>${project.build.directory}/generated-sources/views</sourceRoot>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>${project.basedir}/src/generator/java/ViewGenerator.java</argument>
                <argument>${project.basedir}/../apimachinery/src/main/resources/io/binnacle/apimachinery/builtin/api-facts.txt</argument>
                <argument>${project.build.directory}/generated-sources/views</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The names of variables would make thousands of one-line methods much larger. -->
          <parameters>false</parameters>
          <debuglevel>source,lines</debuglevel>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
