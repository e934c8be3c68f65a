package io.binnacle.admission.imagepolicy;

import io.binnacle.spi.Default;
import java.nio.file.Path;
import java.time.Duration;

/// The configuration of ImagePolicyWebhook, in the form of kube-apiserver's file.
record ImagePolicySettings(ImagePolicy imagePolicy) {
  private static final long DEFAULT = 0;
  private static final long DISABLED = -1;
  private static final Duration LONGEST_TTL = Duration.ofMinutes(30);
  private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(5);

  /// The numbers may be 0 for the default, and -1 for none.
  ///
  /// @param kubeConfigFile a kubeconfig file that names the webhook and the credentials for it
  /// @param allowTtl for how many seconds an approval is cached, by default 300
  /// @param denyTtl for how many seconds a denial is cached, by default 30
  /// @param retryBackoff the milliseconds before the first repetition of a failed call, by default
  ///   500
  /// @param defaultAllow whether images are allowed when the webhook cannot be reached
  record ImagePolicy(
      Path kubeConfigFile,
      @Default("0") long allowTtl,
      @Default("0") long denyTtl,
      @Default("0") long retryBackoff,
      @Default("false") boolean defaultAllow) {
    ImagePolicy {
      check("allow-ttl", allowTtl, LONGEST_TTL.toSeconds(), "seconds");
      check("deny-ttl", denyTtl, LONGEST_TTL.toSeconds(), "seconds");
      check("retry-backoff", retryBackoff, LONGEST_BACKOFF.toMillis(), "milliseconds");
    }

    private static void check(String key, long value, long longest, String unit) {
      if (value < DISABLED || value > longest) {
        throw new IllegalArgumentException(
            key + ": must be from 1 to " + longest + " " + unit + ", 0 for the default, or -1 to disable");
      }
    }

    Duration approvalsAreCached() {
      return effective(Duration.ofSeconds(allowTtl), allowTtl, Duration.ofMinutes(5));
    }

    Duration denialsAreCached() {
      return effective(Duration.ofSeconds(denyTtl), denyTtl, Duration.ofSeconds(30));
    }

    Duration firstPause() {
      return effective(Duration.ofMillis(retryBackoff), retryBackoff, Duration.ofMillis(500));
    }

    private static Duration effective(Duration duration, long value, Duration defaultValue) {
      if (value == DEFAULT) {
        return defaultValue;
      }
      return value == DISABLED ? Duration.ZERO : duration;
    }
  }
}
