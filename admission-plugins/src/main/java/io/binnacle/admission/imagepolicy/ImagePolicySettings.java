package io.binnacle.admission.imagepolicy;

import io.binnacle.spi.Default;
import java.nio.file.Path;
import java.time.Duration;

/// The configuration of ImagePolicyWebhook, in the form of kube-apiserver's file.
///
/// @param imagePolicy the webhook settings
public record ImagePolicySettings(ImagePolicy imagePolicy) {
  private static final long DEFAULT = 0;
  private static final long DISABLED = -1;
  private static final Duration LONGEST_TTL = Duration.ofMinutes(30);
  private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(5);

  /// The numbers may be 0 for the default, and -1 for none.
  ///
  /// @param kubeConfigFile a kubeconfig with the webhook's address and credentials
  /// @param allowTtl how long to cache an approval, in seconds; 0 means 300, and -1 disables
  ///   caching
  /// @param denyTtl how long to cache a denial, in seconds; 0 means 30, and -1 disables caching
  /// @param retryBackoff the delay before the first retry, in milliseconds; 0 means 500, and -1
  ///   means none
  /// @param defaultAllow whether to allow images when the webhook is unreachable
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
            key
                + ": must be from 1 to "
                + longest
                + " "
                + unit
                + ", 0 for the default, or -1 to disable");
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
