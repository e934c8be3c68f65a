package io.binnacle.apimachinery.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectorySizeTest {
  private static final int ROUNDS = 100;

  @TempDir private Path directory = Path.of("unset");

  /// The log writes a temporary file and renames it, many times a second.
  @Test
  void filesThatVanishMeanwhileAreLeftOut() throws Exception {
    Files.write(Files.createDirectory(directory.resolve("log")).resolve("kept"), new byte[1000]);
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              try {
                for (int i = 0; i < ROUNDS; i++) {
                  Path folder = Files.createDirectory(directory.resolve("folder"));
                  Files.createFile(folder.resolve("temporary"));
                  begun.countDown();
                  Files.delete(folder.resolve("temporary"));
                  Files.delete(folder);
                }
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    begun.await();
    while (!writer.isDone()) {
      assertThat(DirectorySize.of(directory)).isEqualTo(1000);
      assertThat(DirectorySize.ofLargestFile(directory)).isEqualTo(1000);
    }
    writer.join();
  }
}
