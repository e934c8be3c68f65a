package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// The control plane of a test, with the clients and kubeconfig files that were created for the
/// test.
final class TestControlPlane implements AutoCloseable {
  private final ControlPlane controlPlane;
  private final Map<Class<?>, Object> byType = new HashMap<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  TestControlPlane(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
    byType.put(ControlPlane.class, controlPlane);
    resources.push(controlPlane::stop);
  }

  ControlPlane controlPlane() {
    return controlPlane;
  }

  /// Returns the parameter of a type; the same object each time.
  synchronized Object resolve(Class<?> type) {
    Object existing = byType.get(type);
    if (existing != null) {
      return existing;
    }
    Object created;
    if (type == String.class) {
      created = controlPlane.kubeconfig();
    } else if (type == Path.class) {
      KubeconfigFile file = KubeconfigFile.write(controlPlane.kubeconfig());
      resources.push(file);
      created = file.path();
    } else {
      ClientLibrary library = ClientLibrary.of(type).orElseThrow();
      created = library.connect(controlPlane);
      resources.push(() -> library.disconnect(created));
    }
    byType.put(type, created);
    return created;
  }

  @Override
  public synchronized void close() {
    Deque<Exception> failures = new ArrayDeque<>();
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Exception e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw new ControlPlaneException(
          "cannot close the test's resources: " + failures.getFirst(), failures.getFirst());
    }
  }
}
