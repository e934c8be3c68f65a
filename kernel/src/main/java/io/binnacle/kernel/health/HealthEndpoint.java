package io.binnacle.kernel.health;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/// An endpoint for health checks.
public enum HealthEndpoint {
  /// All checks; deprecated upstream in favour of the other two.
  HEALTHZ,

  /// Whether the process is alive: if not, it should be restarted.
  LIVEZ,

  /// Whether the server is ready for requests.
  READYZ;

  /// All endpoints.
  public static final Set<HealthEndpoint> ALL =
      HashTables.setOf(EnumSet.allOf(HealthEndpoint.class));

  /// The endpoints for checks whose failure a restart would not remedy.
  public static final Set<HealthEndpoint> ALL_BUT_LIVEZ = Set.of(HEALTHZ, READYZ);

  /// The first segment of its path.
  public String segment() {
    return name().toLowerCase(Locale.ROOT);
  }
}
