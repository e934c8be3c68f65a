package io.binnacle.kernel.registry;

import io.binnacle.spi.ObjectReader;

/// An observer that receives handles instead of values, since it keeps many objects and reads the
/// values of few.
public interface ObjectHandleObserver extends ObjectReader.Observer {

  /// Called in place of [ObjectReader.Observer#changed].
  void changed(ObjectHandle object);

  /// Runs calls of `changed` and `removed` that follow each other at once, so that the observer can
  /// wake its readers once for all of them.
  default void inBatch(Runnable reports) {
    reports.run();
  }
}
