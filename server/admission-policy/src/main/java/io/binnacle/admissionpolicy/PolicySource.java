package io.binnacle.admissionpolicy;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Watches the policies of one kind and their bindings, and compiles each policy when it is created
/// or changed. Policies from files come before those of the API. Thread-safe.
///
/// @param <E> the type of the compiled expressions
final class PolicySource<E> implements AutoCloseable {
  static final String GROUP = "admissionregistration.k8s.io";

  private final String kind;
  private final GroupVersionResource policyResource;
  private final GroupVersionResource bindingResource;
  private final Function<ObjectValue, E> compiler;
  private final List<ObjectReader.Following> subscriptions = new ArrayList<>();

  /// Opens when all policies and bindings are loaded.
  private final CountDownLatch loaded = new CountDownLatch(1);

  private final Mirror<ObjectValue> policies = new Mirror<>(policy -> policy);
  private final Mirror<PolicyBinding> bindings = new Mirror<>(PolicyBinding::of);

  /// The policies that have bindings, by name.
  private Map<String, ActivePolicy<E>> active = new HashMap<>();

  private List<BoundPolicy<E>> fromFiles = List.of();
  private List<BoundPolicy<E>> stored = List.of();

  private volatile PolicyIndex<E> staticIndex = new PolicyIndex<>(List.of());
  private volatile PolicyIndex<E> index = new PolicyIndex<>(List.of());

  /// @param policy the object that `bound` was made from
  private record ActivePolicy<E>(ObjectValue policy, BoundPolicy<E> bound) {}

  /// @param kind the kind of the policies
  /// @param policies the plural name of the policies
  /// @param bindings the plural name of the bindings
  /// @param compiler compiles the `spec` of a policy
  PolicySource(String kind, String policies, String bindings, Function<ObjectValue, E> compiler) {
    this.kind = kind;
    this.policyResource = new GroupVersionResource(GROUP, "v1", policies);
    this.bindingResource = new GroupVersionResource(GROUP, "v1", bindings);
    this.compiler = compiler;
  }

  void start(ObjectReader objects) throws SpiException {
    subscriptions.add(objects.follow(policyResource, policies));
    subscriptions.add(objects.follow(bindingResource, bindings));
  }

  /// Waits until all policies and bindings are loaded.
  ///
  /// @return false if they are not loaded in time
  boolean awaitPolicies(Duration timeout) throws InterruptedException {
    return loaded.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /// Returns the current policies.
  PolicyIndex<E> index() {
    return index;
  }

  /// Returns the current policies from files.
  PolicyIndex<E> staticIndex() {
    return staticIndex;
  }

  /// Returns the kinds of the policies and of the bindings.
  List<String> kinds() {
    return List.of(kind, kind + "Binding");
  }

  /// Replaces the policies and bindings from files.
  synchronized void replaceStatic(List<ObjectValue> objects) {
    Map<String, List<PolicyBinding>> byPolicy =
        objects.stream()
            .filter(object -> !object.hasTextAt(kind, "kind"))
            .map(PolicyBinding::of)
            .collect(Collectors.groupingBy(PolicyBinding::policy));
    List<BoundPolicy<E>> bound = new ArrayList<>();
    for (ObjectValue object : objects) {
      List<PolicyBinding> policyBindings = byPolicy.get(object.text("metadata", "name").orElse(""));
      if (object.hasTextAt(kind, "kind") && policyBindings != null) {
        bound.add(BoundPolicy.of(object, compiler.apply(spec(object)), policyBindings));
      }
    }
    fromFiles = List.copyOf(bound);
    staticIndex = new PolicyIndex<>(fromFiles);
    publish();
  }

  private synchronized void publish() {
    index = new PolicyIndex<>(Stream.concat(fromFiles.stream(), stored.stream()).toList());
  }

  /// A local copy of the objects of one resource, by name. While all objects are being read again,
  /// the policies stay as they were.
  private final class Mirror<T> implements ObjectReader.Observer {
    private final Function<ObjectValue, T> reader;
    private final Map<String, T> objects = new TreeMap<>();

    /// Whether all objects have been reported.
    private boolean complete;

    Mirror(Function<ObjectValue, T> reader) {
      this.reader = reader;
    }

    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      synchronized (PolicySource.this) {
        objects.put(key.name(), reader.apply(object));
        refresh();
      }
    }

    @Override
    public void removed(ObjectKey key) {
      synchronized (PolicySource.this) {
        objects.remove(key.name());
        refresh();
      }
    }

    @Override
    public void restarted() {
      synchronized (PolicySource.this) {
        objects.clear();
        complete = false;
      }
    }

    @Override
    public void synced() {
      synchronized (PolicySource.this) {
        complete = true;
        refresh();
      }
    }
  }

  /// Replaces the index by one of the current policies and bindings, once both are complete.
  private synchronized void refresh() {
    if (!policies.complete || !bindings.complete) {
      return;
    }
    Map<String, List<PolicyBinding>> byPolicy =
        bindings.objects.values().stream().collect(Collectors.groupingBy(PolicyBinding::policy));
    Map<String, ActivePolicy<E>> nowActive = new HashMap<>();
    List<BoundPolicy<E>> bound = new ArrayList<>();
    policies.objects.forEach(
        (name, policy) -> {
          List<PolicyBinding> policyBindings = byPolicy.get(name);
          if (policyBindings != null) {
            ActivePolicy<E> current = bind(name, policy, policyBindings);
            nowActive.put(name, current);
            bound.add(current.bound());
          }
        });
    active = nowActive;
    stored = bound;
    publish();
    loaded.countDown();
  }

  /// Returns a policy with its bindings. Compiles it only if its `spec` has changed.
  private ActivePolicy<E> bind(
      String name, ObjectValue policy, List<PolicyBinding> policyBindings) {
    ActivePolicy<E> before = active.get(name);
    if (before == null) {
      E expressions = compiler.apply(spec(policy));
      return new ActivePolicy<>(policy, BoundPolicy.of(policy, expressions, policyBindings));
    }
    if (before.policy().equals(policy) && before.bound().bindings().equals(policyBindings)) {
      return before;
    }
    E expressions =
        spec(before.policy()).equals(spec(policy))
            ? before.bound().expressions()
            : compiler.apply(spec(policy));
    return new ActivePolicy<>(policy, BoundPolicy.of(policy, expressions, policyBindings));
  }

  private static ObjectValue spec(ObjectValue policy) {
    return policy.object("spec").orElse(ObjectValue.empty());
  }

  @Override
  public void close() {
    subscriptions.forEach(ObjectReader.Following::close);
  }
}
