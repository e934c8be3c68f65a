package io.binnacle.distribution.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Builds a copy of `spi` with changes that compile and break plugins: the build must name each.
@Tag(Tier.LONG)
@Tag(Suite.PLANTED_BUGS)
class PlantedSpiBreaksIT {
  /// @param type the source, below `io/binnacle/spi`
  /// @param complaint what the build says of the change
  private record Break(String type, String text, String replacement, String complaint) {}

  private static final List<Break> BREAKS =
      List.of(
          new Break(
              "audit/AuditSink",
              "extends Lifecycle {",
              "extends Lifecycle { void flush();",
              "AuditSink.flush():METHOD_ADDED_TO_INTERFACE"),
          new Break(
              "model/UserInfo",
              "boolean inGroup(",
              "boolean isInGroup(",
              "UserInfo.inGroup(java.lang.String):METHOD_REMOVED"),
          new Break(
              "encryption/KeyManagement",
              "String currentKeyId()",
              "CharSequence currentKeyId()",
              "KeyManagement.currentKeyId():METHOD_RETURN_TYPE_CHANGED"),
          new Break(
              "Lifecycle",
              "default void start() throws SpiException {}",
              "void start() throws SpiException;",
              "Lifecycle.start():METHOD_NOW_ABSTRACT"),
          new Break(
              "storage/ChangeListener",
              "void changed(ChangeBatch batch);",
              "void changed(ChangeBatch batch) throws StorageException;",
              "ChangeBatch):METHOD_NOW_THROWS_CHECKED_EXCEPTION"),
          new Break(
              "encryption/WrappedKey",
              "Bytes wrapped) {",
              "Bytes wrapped, int age) { public WrappedKey(String k, Bytes w) { this(k, w, 0); }",
              "WrappedKey: components added [age]"),
          new Break(
              "controller/Result",
              "interface Result {",
              "interface Result { record Deferred() implements Result {}",
              "Result: permitted cases added [Deferred]"),
          new Break(
              "storage/Capability",
              "  REPLICATED",
              "  REPLICATED, SHARDED",
              "Capability: constants added [SHARDED]"),
          new Break(
              "BootstrapObjects",
              "List<ObjectValue> bootstrapObjects();",
              "default List<ObjectValue> bootstrapObjects() { return List.of(); }",
              "BootstrapObjects: can no longer be a lambda"),
          new Break(
              "controller/Controller",
              "interface Controller {",
              "sealed interface Controller { non-sealed interface Own extends Controller {}",
              "Controller: permitted cases added [Own]"));

  @TempDir Path work;

  @Test
  void theBuildNamesEachBreak() throws Exception {
    Files.copy(Checkout.resolve("pom.xml"), work.resolve("pom.xml"));
    for (String module : List.of("testing/shared-javac", "testing/test-support", "spi")) {
      ExampleBuild.copy(Checkout.resolve(module), Files.createDirectories(work.resolve(module)));
    }
    Files.writeString(
        work.resolve("planted.xml"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>io.binnacle</groupId>
          <artifactId>planted</artifactId>
          <version>1</version>
          <packaging>pom</packaging>
          <modules>
            <module>testing/shared-javac</module>
            <module>testing/test-support</module>
            <module>spi</module>
          </modules>
        </project>
        """);
    for (Break planted : BREAKS) {
      plant(planted);
    }
    Path log = work.resolve("build.log");
    ProcessBuilder builder =
        new ProcessBuilder(
                ExampleBuild.maven().toString(),
                "--batch-mode",
                "--offline",
                "-Dmaven.repo.local=" + System.getProperty("binnacle.maven.repository"),
                // Otherwise the build would end with ReleasedSpiTest, before japicmp has run.
                "-Dmaven.test.failure.ignore",
                "-Dtest=ReleasedSpiTest",
                "-Dsurefire.failIfNoSpecifiedTests=false",
                "--file=planted.xml",
                "verify")
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", JarServer.SHORT_LIVED));
    Process maven = builder.start();
    try {
      assertThat(maven.waitFor(10, TimeUnit.MINUTES)).as("the build ends").isTrue();
    } finally {
      maven.destroyForcibly();
    }
    assertThat(Files.readString(log)).contains(BREAKS.stream().map(Break::complaint).toList());
    assertThat(maven.exitValue()).isNotZero();
  }

  private void plant(Break planted) throws IOException {
    Path source = work.resolve("spi/src/main/java/io/binnacle/spi/" + planted.type() + ".java");
    String text = Files.readString(source);
    assertThat(text).as(planted.type()).containsOnlyOnce(planted.text());
    Files.writeString(source, text.replace(planted.text(), planted.replacement()));
  }
}
