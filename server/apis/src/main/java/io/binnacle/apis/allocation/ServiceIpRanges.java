package io.binnacle.apis.allocation;

import java.util.List;

/// The ranges from which Services get addresses: those of the ServiceCIDRs that are ready.
/// Thread-safe.
public interface ServiceIpRanges {

  /// The ranges in the order in which they are tried for a free address.
  List<ServiceIpRange> readyRanges(Freshness freshness);
}
