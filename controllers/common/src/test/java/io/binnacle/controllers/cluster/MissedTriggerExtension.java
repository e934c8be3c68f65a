package io.binnacle.controllers.cluster;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Calls [TestCluster#assertResyncWritesNothing] after each test, before its cleanup. Relies on the
/// tests of one JVM running one at a time.
public final class MissedTriggerExtension
    implements BeforeEachCallback, AfterTestExecutionCallback {
  private static final Set<TestCluster> RUNNING = ConcurrentHashMap.newKeySet();

  /// Whether a test is running that is not marked [ResyncMayWrite].
  private static volatile boolean isEnabled;

  static void started(TestCluster cluster) {
    RUNNING.add(cluster);
  }

  /// Checks a cluster that a test closes itself.
  static void closing(TestCluster cluster) {
    if (RUNNING.remove(cluster) && isEnabled) {
      cluster.assertResyncWritesNothing();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    isEnabled =
        !context.getRequiredTestMethod().isAnnotationPresent(ResyncMayWrite.class)
            && !context.getRequiredTestClass().isAnnotationPresent(ResyncMayWrite.class);
  }

  @Override
  public void afterTestExecution(ExtensionContext context) {
    boolean mustCheck = isEnabled && context.getExecutionException().isEmpty();
    isEnabled = false;
    if (mustCheck) {
      RUNNING.forEach(TestCluster::assertResyncWritesNothing);
    }
  }
}
