package io.binnacle.kernel.health;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// A health check.
///
/// @param name the name, as in `/readyz/NAME`; unique within an endpoint
/// @param endpoints the endpoints that include the check
/// @param failure returns why the check fails now, empty when it passes; must return within a few
///   seconds
public record HealthCheck(
    String name, Set<HealthEndpoint> endpoints, Supplier<Optional<String>> failure) {
  public HealthCheck {
    endpoints = HashTables.setOf(endpoints);
  }
}
