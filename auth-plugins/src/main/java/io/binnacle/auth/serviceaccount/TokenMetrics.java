package io.binnacle.auth.serviceaccount;

import io.binnacle.spi.Meters;
import io.binnacle.spi.Meters.Counter;

/// kube-apiserver's counters of service account tokens. While the result for a token is cached, its
/// uses are not counted again.
///
/// @param valid projected tokens that the client has refreshed in time
/// @param stale projected tokens that the client should have refreshed
/// @param legacy tokens without audiences
/// @param manual uses of tokens in manually created Secrets
/// @param generated uses of tokens in Secrets that earlier releases of Kubernetes created for each
///   account
/// @param invalid uses of tokens that the legacy-service-account-token-cleaner has invalidated
record TokenMetrics(
    Counter valid,
    Counter stale,
    Counter legacy,
    Counter manual,
    Counter generated,
    Counter invalid) {

  /// @param meters creates metrics with kube-apiserver's names
  static TokenMetrics of(Meters meters) {
    return new TokenMetrics(
        meters.counter("serviceaccount_valid_tokens"),
        meters.counter("serviceaccount_stale_tokens"),
        meters.counter("serviceaccount_legacy_tokens"),
        meters.counter("serviceaccount_legacy_manual_token_uses"),
        meters.counter("serviceaccount_legacy_auto_token_uses"),
        meters.counter("serviceaccount_invalid_legacy_auto_token_uses"));
  }
}
