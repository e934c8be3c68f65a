package io.binnacle.compatibility;

import io.binnacle.testing.Checkout;
import java.nio.file.Path;

/// Where this module keeps the sources of its clients, and where the tests build them.
final class ModulePaths {
  static final Path SOURCES = Checkout.resolve("testing/compatibility");
  static final Path RESOURCES = SOURCES.resolve("src/test/resources/io/binnacle/compatibility");
  static final Path GO_SOURCES = SOURCES.resolve("go");
  static final Path GO_PROGRAMS = SOURCES.resolve("target/go");
  static final Path CLIENTS = SOURCES.resolve("target/clients");

  private ModulePaths() {}
}
