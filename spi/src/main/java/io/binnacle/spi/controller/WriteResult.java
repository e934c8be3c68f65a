package io.binnacle.spi.controller;

import io.binnacle.spi.controller.ControllerClient.ApiFailure;

/// How one write of [ControllerClient#writeAll] ended.
///
/// @param <R> what the request returns, usually the stored object
public sealed interface WriteResult<R> {

  /// Returns the response.
  ///
  /// @throws ApiFailure if the write failed
  R orElseThrow() throws ApiFailure;

  /// The write succeeded. A stored object has the resourceVersion of this write.
  record Written<R>(R response) implements WriteResult<R> {
    @Override
    public R orElseThrow() {
      return response;
    }
  }

  /// The write failed, as it would have on its own.
  record Failed<R>(ApiFailure failure) implements WriteResult<R> {
    @Override
    public R orElseThrow() throws ApiFailure {
      throw failure;
    }
  }
}
