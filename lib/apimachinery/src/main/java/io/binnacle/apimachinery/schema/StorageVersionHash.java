package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.spi.model.GroupVersionKind;
import java.util.Arrays;
import java.util.Base64;

/// The value by which discovery shows the version in which a resource is stored. Pure.
public final class StorageVersionHash {
  private static final int HASH_BYTES = 8;

  private StorageVersionHash() {}

  /// @param kind the kind in its storage version
  public static String of(GroupVersionKind kind) {
    String stored = kind.group() + "/" + kind.version() + "/" + kind.kind();
    return Base64.getEncoder().encodeToString(Arrays.copyOf(Sha256.of(stored), HASH_BYTES));
  }
}
