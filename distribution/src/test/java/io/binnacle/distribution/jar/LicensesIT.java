package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The licenses and notices that must reach whoever gets only the jar.
class LicensesIT {
  @ParameterizedTest
  @ValueSource(strings = {"LICENSE", "NOTICE"})
  void putsBinnaclesOwnTextFirst(String name) throws IOException {
    assertThat(inJar(name)).startsWith(Files.readString(Checkout.resolve(name)));
  }

  @ParameterizedTest
  @CsvSource({
    "NOTICE, Apache Ratis Server",
    "NOTICE, Jackson JSON processor",
    "NOTICE, Prometheus instrumentation library",
    "LICENSE.txt, QOS.ch",
    "licenses/com.google.protobuf.txt, Copyright 2008 Google Inc.",
    "licenses/EPL-2.0.txt, Eclipse Public License"
  })
  void keepsLicensesAndNoticesOfLibraries(String name, String text) throws IOException {
    assertThat(inJar(name)).contains(text);
  }

  private static String inJar(String name) throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(JarServer.jar())) {
      return Files.readString(jar.getPath("META-INF", name));
    }
  }
}
