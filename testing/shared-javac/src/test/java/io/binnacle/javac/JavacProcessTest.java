package io.binnacle.javac;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

// This module is built before test-support and its watchdog.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JavacProcessTest {
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  @Test
  void concurrentCompilationsGetTheirOwnResults(@TempDir Path temporary) throws Exception {
    Path directory = Files.createDirectory(temporary.resolve("a b ü"));
    Path good = Files.writeString(directory.resolve("Good.java"), "class Good {}");
    Path bad = Files.writeString(directory.resolve("Bad.java"), "class Bad { Missing field; }");
    JavacProcess javac = JavacProcess.start(JAVA);

    var failure = new FutureTask<>(() -> javac.compile(List.of(bad.toString())));
    Thread.ofPlatform().start(failure);

    assertThat(javac.compile(List.of(good.toString())).isSuccess()).isTrue();
    assertThat(directory.resolve("Good.class")).exists();
    assertThat(failure.get().isSuccess()).isFalse();
    assertThat(failure.get().getCompilerMessages())
        .singleElement()
        .asString()
        .contains(bad + ":1:", "Missing");
  }

  @Test
  void aProcessThatExitsFailsTheCompilation() throws IOException {
    JavacProcess other = JavacProcess.start(JAVA.resolveSibling("jar"));

    assertThatIOException().isThrownBy(() -> other.compile(List.of("--version")));
  }
}
