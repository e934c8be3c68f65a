package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// A kubeconfig in the directory for temporary files, which is deleted after a test. Its name
/// contains the process ID, so that a later process can delete the files of a killed one.
record KubeconfigFile(Path path) implements AutoCloseable {
  private static final String PREFIX = "binnacle-test-";
  private static final AtomicBoolean CLEANED = new AtomicBoolean();

  static KubeconfigFile write(String kubeconfig) {
    try {
      Path folder = Path.of(System.getProperty("java.io.tmpdir"));
      Path file =
          Files.createTempFile(folder, PREFIX + ProcessHandle.current().pid() + "-", ".kubeconfig");
      Files.writeString(file, kubeconfig);
      if (!CLEANED.getAndSet(true)) {
        deleteAbandoned(folder);
      }
      return new KubeconfigFile(file);
    } catch (IOException e) {
      throw new ControlPlaneException("cannot write a kubeconfig: " + e, e);
    }
  }

  static void deleteAbandoned(Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> entries = Files.list(folder)) {
      files = entries.filter(file -> isAbandoned(file.getFileName().toString())).toList();
    }
    for (Path file : files) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        // Files of other users cannot be deleted.
      }
    }
  }

  private static boolean isAbandoned(String name) {
    String[] parts = name.split("-", -1);
    return name.startsWith(PREFIX)
        && name.endsWith(".kubeconfig")
        && parts[2].matches("\\d{1,18}")
        && ProcessHandle.of(Long.parseLong(parts[2])).isEmpty();
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(path);
  }
}
