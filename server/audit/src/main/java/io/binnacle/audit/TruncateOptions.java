package io.binnacle.audit;

/// The limits on the size of events and batches, in bytes of JSON.
///
/// @param maxEventSize a larger event loses its objects, and is lost if that does not help
public record TruncateOptions(boolean enabled, long maxBatchSize, long maxEventSize) {}
