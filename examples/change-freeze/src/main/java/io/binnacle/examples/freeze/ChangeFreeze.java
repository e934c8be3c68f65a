package io.binnacle.examples.freeze;

import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Refuses changes in namespaces that the change calendar has frozen. Thread-safe.
final class ChangeFreeze implements ValidatingAdmission, Lifecycle {
  private static final String FAILED_OPEN = "change-freeze.examples.binnacle.io/failed-open";

  private final ChangeFreezeConfig config;
  private final Meters meters;

  /// Made in [#start], as it has threads.
  private volatile @Nullable CalendarClient calendar;

  ChangeFreeze(ChangeFreezeConfig config, Meters meters) {
    this.config = config;
    this.meters = meters;
  }

  /// Asks nothing yet: the server must be able to start while the calendar is down.
  @Override
  public void start() {
    calendar = new CalendarClient(config.url());
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return config.resources().contains(resource.qualifiedResource())
        && (subresource.isEmpty() || subresource.equals("scale"));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    AdmissionContext context = request.context();
    if (config.exemptGroups().stream().anyMatch(request.user()::inGroup)) {
      return Verdict.allowed();
    }
    String namespace = request.key().namespace();
    Duration timeout = Collections.min(List.of(config.timeout(), context.remainingTime()));
    Optional<String> freeze;
    try {
      freeze =
          Objects.requireNonNull(calendar).findFreeze(namespace, request.user().name(), timeout);
    } catch (SpiException e) {
      count("failed");
      return applyFailurePolicy(e, context);
    }
    if (freeze.isEmpty()) {
      count("allowed");
      return Verdict.allowed();
    }
    count("frozen");
    String message = "namespace %s is frozen: %s".formatted(namespace, freeze.get());
    return new Verdict.Denied(Status.failure(403, "Forbidden", message));
  }

  private Verdict applyFailurePolicy(SpiException failure, AdmissionContext context)
      throws SpiException {
    return switch (config.failurePolicy()) {
      case FAIL -> throw failure;
      case IGNORE -> {
        context.annotateAudit(FAILED_OPEN, failure.getMessage());
        yield new Verdict.Allowed(List.of("not checked for a freeze: " + failure.getMessage()));
      }
    };
  }

  private void count(String result) {
    meters.counter("calls", "result", result).increment();
  }

  @Override
  public void close() {
    CalendarClient started = calendar;
    if (started != null) {
      started.close();
    }
  }
}
