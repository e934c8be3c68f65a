package io.binnacle.cluster.maintenance;

import java.nio.file.Path;
import java.util.stream.Stream;

/// The stores that `migrate` and `recover` have replaced. They stay in the data directory, with
/// every Secret, until the administrator deletes them.
public final class PreviousStores {
  private static final String PREFIX = "previous-";

  private PreviousStores() {}

  public static Path directory(Path data, int number) {
    return data.resolve(PREFIX + number);
  }

  static boolean existIn(Path data) {
    String[] names = data.toFile().list();
    return names != null && Stream.of(names).anyMatch(name -> name.matches(PREFIX + "\\d+"));
  }
}
