package io.binnacle.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostNameTest {
  @TempDir Path folder;

  @Test
  void aNameThatDoesNotResolveIsKept() throws Exception {
    Path kernelFile = Files.writeString(folder.resolve("hostname"), "mac.invalid\n");

    assertThat(HostName.read(kernelFile)).isEqualTo("mac.invalid");
  }

  @Test
  void theNameIsTheSameWithoutTheFileOfLinux() {
    assertThat(HostName.read(folder.resolve("missing"))).isEqualTo(HostName.get());
  }
}
