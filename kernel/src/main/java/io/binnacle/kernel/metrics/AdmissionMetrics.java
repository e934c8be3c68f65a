package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The metrics `apiserver_admission_*`, with kube-apiserver's names, labels and buckets.
/// Thread-safe.
///
/// The label `type` is `admit` for mutating admission and `validate` for validating admission;
/// validating webhooks have `validating`.
public final class AdmissionMetrics {
  /// Larger status codes are counted as this one, so that a broken webhook cannot create an
  /// unlimited number of time series.
  private static final int MAX_CODE = 600;

  private final Histogram stepDuration;
  private final Histogram pluginDuration;
  private final Histogram webhookDuration;
  private final Histogram conditionDuration;
  private final Counter webhookRequests;
  private final Gauge webhookRejections;
  private final Gauge webhookFailOpen;
  private final Counter conditionErrors;
  private final Counter conditionExclusions;
  private final MetricRegistry registry;
  private final FailingWebhooks failingWebhooks = new FailingWebhooks(System::nanoTime);

  AdmissionMetrics(MetricRegistry registry) {
    stepDuration =
        registry.histogram(KERNEL.get("apiserver_admission_step_admission_duration_seconds"));
    pluginDuration =
        registry.histogram(KERNEL.get("apiserver_admission_controller_admission_duration_seconds"));
    webhookDuration =
        registry.histogram(KERNEL.get("apiserver_admission_webhook_admission_duration_seconds"));
    conditionDuration =
        registry.histogram(KERNEL.get("apiserver_admission_match_condition_evaluation_seconds"));
    webhookRequests = registry.counter(KERNEL.get("apiserver_admission_webhook_request_total"));
    webhookRejections = registry.gauge(KERNEL.get("apiserver_admission_webhook_rejection_count"));
    webhookFailOpen = registry.gauge(KERNEL.get("apiserver_admission_webhook_fail_open_count"));
    conditionErrors =
        registry.counter(KERNEL.get("apiserver_admission_match_condition_evaluation_errors_total"));
    conditionExclusions =
        registry.counter(KERNEL.get("apiserver_admission_match_condition_exclusions_total"));
    this.registry = registry;
  }

  /// Returns the registry, for admission plugins that have their own metrics.
  public MetricRegistry registry() {
    return registry;
  }

  public FailingWebhooks failingWebhooks() {
    return failingWebhooks;
  }

  /// Returns the timer for runs through all plugins.
  public Timer stepTimer(String type, String operation) {
    return new Timer(rejected -> stepDuration.labelValues(type, operation, rejected));
  }

  /// Returns the timer for the calls of a plugin.
  ///
  /// @param name its name in kube-apiserver, such as `NamespaceLifecycle`
  public Timer pluginTimer(String name, String type, String operation) {
    return new Timer(rejected -> pluginDuration.labelValues(name, type, operation, rejected));
  }

  /// Records durations. A time series appears with its first observation. Thread-safe.
  public static final class Timer {
    private final Function<String, Histogram.Series> byRejected;
    private volatile Histogram.@Nullable Series admitted;

    private Timer(Function<String, Histogram.Series> byRejected) {
      this.byRejected = byRejected;
    }

    /// @param start a value of `System.nanoTime()`
    public void observeSince(long start, boolean rejected) {
      Histogram.Series series = rejected ? byRejected.apply("true") : admitted;
      if (series == null) {
        series = byRejected.apply("false");
        admitted = series;
      }
      series.observe((System.nanoTime() - start) / 1e9);
    }
  }

  /// Records the call of a webhook.
  ///
  /// @param code the HTTP status that it answered with or that its failure stands for
  public void observeWebhook(
      String name, String type, String operation, int code, boolean rejected, Duration duration) {
    String denied = Boolean.toString(rejected);
    webhookRequests.labelValues(name, type, operation, bounded(code), denied).inc();
    webhookDuration.labelValues(name, type, operation, denied).observe(duration);
  }

  /// Counts a request that failed because of a webhook.
  ///
  /// @param errorType `no_error` if the webhook denied it, `calling_webhook_error` if the call
  ///   failed, `apiserver_internal_error` if its response could not be applied
  public void countWebhookRejection(
      String name, String type, String operation, String errorType, int code) {
    webhookRejections.labelValues(name, type, operation, errorType, bounded(code)).inc();
  }

  /// Counts a call that failed and was ignored.
  public void countWebhookFailOpen(String name, String type) {
    webhookFailOpen.labelValues(name, type).inc();
  }

  /// Returns the meter for the `matchConditions` of a webhook or a policy.
  ///
  /// @param name the webhook or policy
  /// @param kind `webhook` or `policy`
  public MatchConditionMeter conditions(String name, String kind, String type, String operation) {
    return new MatchConditionMeter() {
      @Override
      public void observe(Duration duration, int failed) {
        conditionDuration.labelValues(name, kind, type, operation).observe(duration);
        if (failed > 0) {
          conditionErrors.labelValues(name, kind, type, operation).inc(failed);
        }
      }

      @Override
      public void countExclusion() {
        conditionExclusions.labelValues(name, kind, type, operation).inc();
      }
    };
  }

  private static String bounded(int code) {
    return Integer.toString(Math.min(code, MAX_CODE));
  }
}
