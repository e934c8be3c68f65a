package io.binnacle.admission.webhook;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MatchConditions;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Compiles the `matchConditions` of a webhook when a request first needs them, rather than when
/// its configuration is stored. Thread-safe.
final class LazyMatchConditions implements MatchConditions {
  private final Supplier<MatchConditions> compiler;
  private volatile @Nullable MatchConditions compiled;

  LazyMatchConditions(Supplier<MatchConditions> compiler) {
    this.compiler = compiler;
  }

  @Override
  public boolean match(AdmissionRequest request, AdmissionContext context) throws SpiException {
    MatchConditions current = compiled;
    return (current == null ? compile() : current).match(request, context);
  }

  private synchronized MatchConditions compile() {
    MatchConditions current = compiled;
    if (current == null) {
      current = compiler.get();
      compiled = current;
    }
    return current;
  }
}
