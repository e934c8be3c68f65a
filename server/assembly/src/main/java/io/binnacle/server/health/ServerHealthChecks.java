package io.binnacle.server.health;

import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The health checks of the server: those of kube-apiserver, with its names and in its order, as
/// far as they apply, then those of this server alone.
///
/// @param etcdChecks the checks of the store under kube-apiserver's names
/// @param ownChecks the checks of the store under this server's names
/// @param logFailure returns why the check `log` fails; empty if it passes. It fails while threads
///   that log to standard error are blocked
/// @param hooks the checks of post-start hooks
/// @param bootstrapped whether all system objects exist
/// @param stopping whether the server is stopping
public record ServerHealthChecks(
    List<HealthCheck> etcdChecks,
    List<HealthCheck> ownChecks,
    Supplier<Optional<String>> logFailure,
    List<HealthCheck> hooks,
    BooleanSupplier bootstrapped,
    BooleanSupplier stopping) {

  public List<HealthCheck> all() {
    List<HealthCheck> checks = new ArrayList<>();
    checks.add(new HealthCheck("ping", HealthEndpoint.ALL, Optional::empty));
    checks.add(new HealthCheck("log", HealthEndpoint.ALL, logFailure));
    checks.addAll(etcdChecks);
    checks.addAll(hooks);
    checks.addAll(ownChecks);
    checks.add(
        new HealthCheck(
            "bootstrap",
            HealthEndpoint.ALL_BUT_LIVEZ,
            () -> failure(!bootstrapped.getAsBoolean(), "not finished")));
    checks.add(
        new HealthCheck(
            "shutdown",
            Set.of(HealthEndpoint.READYZ),
            () -> failure(stopping.getAsBoolean(), "process is shutting down")));
    return checks;
  }

  private static Optional<String> failure(boolean failed, String reason) {
    return failed ? Optional.of(reason) : Optional.empty();
  }
}
