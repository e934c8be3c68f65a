package io.binnacle.distribution.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Checkout;
import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;

/// Configures servers for the external stores, on databases that last until the JVM exits.
public final class ExternalStores {
  public static final List<String> NAMES = List.of("postgres", "etcd");

  private static final List<String> DROP_INS = List.of("postgres");

  private static final String FILE = "stores.yaml";

  private ExternalStores() {}

  /// Writes a configuration file with the stores' sections and drop-ins, and returns it.
  ///
  /// @param sections the result of [#newSection] for each store
  public static Path configuration(Path directory, Map<String, String> sections)
      throws IOException {
    Path plugins = Files.createDirectories(directory.resolve("drop-ins"));
    StringJoiner storage = new StringJoiner(", ", "{", "}");
    for (Map.Entry<String, String> section : sections.entrySet()) {
      if (DROP_INS.contains(section.getKey())) {
        install(section.getKey(), plugins);
      }
      storage.add(section.getKey() + ": " + section.getValue());
    }
    return Files.writeString(
        directory.resolve(FILE), "plugins-dir: %s\nstorage: %s\n".formatted(plugins, storage));
  }

  /// Returns the flags of a server in the directory: none for a local store. The store is empty the
  /// first time, and the same one afterward.
  public static List<String> flags(Path directory, String store) throws IOException {
    if (!NAMES.contains(store)) {
      return List.of();
    }
    Path file = directory.resolve(FILE);
    return List.of(
        "--config="
            + (Files.exists(file)
                ? file
                : configuration(directory, Map.of(store, newSection(store)))));
  }

  private static void install(String store, Path plugins) throws IOException {
    Path jar = Checkout.resolve("backend-%1$s/target/binnacle-store-%1$s.jar".formatted(store));
    assertThat(jar).as("the built drop-in").isRegularFile();
    Files.createSymbolicLink(plugins.resolve(jar.getFileName()), jar);
  }

  /// Creates an empty store, and returns its section of the configuration file.
  public static String newSection(String store) {
    return switch (store) {
      case "postgres" ->
          "{url: '%s', password-file: '%s'}"
              .formatted(
                  PostgresServer.shared().newSchema(), PostgresServer.shared().passwordFile());
      case "etcd" ->
          "{servers: ['%s'], prefix: /%s}"
              .formatted(EtcdCluster.shared().servers(), UUID.randomUUID());
      default -> throw new IllegalArgumentException(store + " is not one of " + NAMES);
    };
  }
}
