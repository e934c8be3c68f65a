package io.binnacle.cluster.maintenance;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The response of `/binnacle/status`.
///
/// @param encryptionKeys by resource
/// @param membership that of a replicated store, as are the `featuresInUse`
/// @param leader that of a shared store, as are the `servers`
public record ServerStatus(
    String node,
    String version,
    StoreStatus store,
    Optional<ObjectValue> encryptionKeys,
    Health health,
    @JsonUnwrapped Optional<MemberList> membership,
    Optional<List<String>> featuresInUse,
    Optional<String> leader,
    Optional<List<String>> servers) {
  public static final String PATH = "/binnacle/status";

  public ServerStatus {
    // Jackson creates an unwrapped record even if all of its fields are missing.
    membership = membership.filter(list -> !list.self().isEmpty());
  }

  public record Health(
      boolean readable, boolean writable, boolean leader, double lagSeconds, String message) {}

  /// @param usage empty while the store is down
  public record StoreStatus(String name, @JsonUnwrapped Optional<Usage> usage) {
    public StoreStatus {
      // As for the membership. Revisions start at 1.
      usage = usage.filter(known -> known.revision() > 0);
    }
  }

  /// A quota of 0 is no limit.
  public record Usage(
      long revision,
      long compactedRevision,
      long keys,
      long bytesOnDisk,
      long bytesInUse,
      long quotaBytes,
      boolean quotaReached,
      double fsyncSeconds,
      double commitSeconds,
      Optional<Long> etcdBytesInUse,
      Optional<Long> etcdQuotaBytes) {}
}
