package io.binnacle.cluster.maintenance;

import java.util.function.LongSupplier;

/// The part of a store that belongs to the clients of the etcd endpoint, beside the API's objects.
///
/// @param quotaBytes its limit, which the endpoint enforces; 0 for none
/// @param bytesInUse returns its current size
public record EtcdQuota(long quotaBytes, LongSupplier bytesInUse) {}
