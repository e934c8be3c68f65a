package io.binnacle.controllers.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Disables the automatic [TestCluster#assertResyncWritesNothing] for a test that ends in a state
/// in which a restarted controller is right to write.
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface ResyncMayWrite {
  /// Why such a write is not a missed trigger.
  String value();
}
