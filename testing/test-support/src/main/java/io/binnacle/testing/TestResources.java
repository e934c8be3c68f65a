package io.binnacle.testing;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** Resources of tests, which are in a directory or in their module's test jar. Thread-safe. */
public final class TestResources {
  private TestResources() {}

  /** Returns a resource of a class's package. The path may be inside a jar, which stays open. */
  public static synchronized Path path(Class<?> owner, String name) throws IOException {
    URI resource = URI.create(Objects.requireNonNull(owner.getResource(name), name).toString());
    try {
      return Path.of(resource);
    } catch (FileSystemNotFoundException notOpen) {
      return FileSystems.newFileSystem(resource, Map.of()).provider().getPath(resource);
    }
  }
}
