package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A program of the machine that a client is built or run by. A test fails without it.
///
/// @param name as it is found on the `PATH`
/// @param purpose what it is needed for
public record Tool(String name, String purpose) {

  public void require() {
    boolean found =
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
    assertThat(found).as("%s on the PATH, for %s", name, purpose).isTrue();
  }
}
