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
  <artifactId>compatibility</artifactId>
  <description>Real clients driven against the built jar</description>

  <properties>
    <!-- There are only tests, and so no jar. -->
    <maven.install.skip>true</maven.install.skip>
    <fabric8.version>8.0.0</fabric8.version>
    <fabric8.vertx.version>4.5.36</fabric8.vertx.version>
    <client-java.version>27.0.0</client-java.version>
    <!-- The newest that is on Central: it goes with later clients. -->
    <client-java-extended.version>25.0.0</client-java-extended.version>
    <client-java.prometheus.version>0.16.0</client-java.prometheus.version>
    <!-- Later than the server's own: what the Kubernetes project's client asks for. -->
    <client-java.snakeyaml.version>2.6</client-java.snakeyaml.version>
    <!-- What jetcd asks for. -->
    <jetcd.vertx.version>5.1.2</jetcd.vertx.version>
    <jetcd.grpc.version>1.82.0</jetcd.grpc.version>
    <jetcd.netty.version>4.2.15.Final</jetcd.netty.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- For fabric8's transport. The patch release that it names is not complete on Central. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${fabric8.vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web-client</artifactId>
        <version>${fabric8.vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web-common</artifactId>
        <version>${fabric8.vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-auth-common</artifactId>
        <version>${fabric8.vertx.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- How the built jar is run. Nothing of the product itself comes on the class path. -->
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>distribution</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>${client-java.snakeyaml.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The clients that are tested. They share a class path: one reads by Jackson 3 and SnakeYAML Engine and speaks by
         Vert.x, the other by Gson and SnakeYAML and by OkHttp, so that neither gets what the other asked for. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <version>${fabric8.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- Its transport of choice is not on Central in this version; the one on Vert.x 4 is. -->
        <exclusion>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-httpclient-vertx-5</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-vertx</artifactId>
      <version>${fabric8.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java</artifactId>
      <version>${client-java.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Leader election, controllers and the pager of that client. -->
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-extended</artifactId>
      <version>${client-java-extended.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- What its controllers count with, which it leaves to its users to bring. -->
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>simpleclient</artifactId>
      <version>${client-java.prometheus.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>test-support</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <!-- The class path of jetcd/Cases.java: jetcd's Vert.x and Netty cannot share one with fabric8's. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jetcd</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <outputDirectory>${project.build.directory}/clients/jetcd</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>${jetcd.version}</version></artifactItem>
                <artifactItem><groupId>io.etcd</groupId><artifactId>jetcd-api</artifactId><version>${jetcd.version}</version></artifactItem>
                <artifactItem><groupId>io.etcd</groupId><artifactId>jetcd-common</artifactId><version>${jetcd.version}</version></artifactItem>
                <artifactItem><groupId>io.etcd</groupId><artifactId>jetcd-grpc</artifactId><version>${jetcd.version}</version></artifactItem>
                <artifactItem><groupId>io.vertx</groupId><artifactId>vertx-grpc</artifactId><version>${jetcd.vertx.version}</version></artifactItem>
                <artifactItem><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId><version>${jetcd.vertx.version}</version></artifactItem>
                <artifactItem><groupId>io.vertx</groupId><artifactId>vertx-core-logging</artifactId><version>${jetcd.vertx.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>${jetcd.grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-core</artifactId><version>${jetcd.grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><version>${jetcd.grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><version>${jetcd.grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-protobuf-lite</artifactId><version>${jetcd.grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${jetcd.grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-util</artifactId><version>${jetcd.grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-compression</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-dns</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-http2</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-common</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-handler-proxy</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-resolver</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-resolver-dns</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport-native-unix-common</artifactId><version>${jetcd.netty.version}</version></artifactItem>
                <artifactItem><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>3.25.8</version></artifactItem>
                <artifactItem><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId><version>2.64.1</version></artifactItem>
                <artifactItem><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.6.0-jre</version></artifactItem>
                <artifactItem><groupId>com.google.guava</groupId><artifactId>failureaccess</artifactId><version>1.0.3</version></artifactItem>
                <artifactItem><groupId>dev.failsafe</groupId><artifactId>failsafe</artifactId><version>3.3.2</version></artifactItem>
                <artifactItem><groupId>io.perfmark</groupId><artifactId>perfmark-api</artifactId><version>0.27.0</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.18</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
