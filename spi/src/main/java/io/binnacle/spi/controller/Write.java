package io.binnacle.spi.controller;

import io.binnacle.spi.controller.ControllerClient.ApiFailure;

/// Sends the request for one item of [ControllerClient#writeAll]. Called by several threads at
/// once.
///
/// @param <T> the type of the items
/// @param <R> what the request returns, usually the stored object
@FunctionalInterface
public interface Write<T, R> {

  /// Writes an item with one of the client's methods, and returns the response.
  R send(T item) throws ApiFailure;

  /// Like [#send], but returns a failure instead of throwing it.
  default WriteResult<R> attempt(T item) {
    try {
      return new WriteResult.Written<>(send(item));
    } catch (ApiFailure failure) {
      return new WriteResult.Failed<>(failure);
    }
  }
}
