package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PathRules;
import java.util.HashSet;
import java.util.Set;

/// Validates the sources of a projected volume, whose paths must be unique, as upstream's
/// `validateProjectedVolumeSource` does. Sources whose feature gates are disabled are dropped
/// before validation.
final class ProjectedVolumeRules {
  private static final long MIN_TOKEN_SECONDS = 600;
  private static final long MAX_TOKEN_SECONDS = 1L << 32;

  private ProjectedVolumeRules() {}

  static void check(ValidatedField volume, PodValidationOptions options) {
    PathRules.checkMode(volume.field("defaultMode"));
    PathRules.checkOwner(volume.field("defaultUser"));
    Set<String> paths = new HashSet<>();
    CertificateProjectionRules certificates = new CertificateProjectionRules(volume, paths);
    for (ValidatedField source : volume.field("sources").items()) {
      int kinds = 0;
      for (String kind : new String[] {"secret", "configMap"}) {
        ValidatedField projection = source.field(kind);
        if (projection.isPresent()) {
          kinds++;
          checkKeys(volume, projection, paths);
        }
      }
      if (source.field("downwardAPI").isPresent()) {
        kinds++;
        for (ValidatedField file : source.field("downwardAPI", "items").items()) {
          DownwardApiRules.checkFile(file.withPath(source.path() + ".downwardAPI"));
          requireUniquePath(volume, file.field("path").text(), file.field("path").text(), paths);
        }
      }
      if (source.field("serviceAccountToken").isPresent()) {
        kinds++;
        checkToken(volume, source.field("serviceAccountToken"), options);
      }
      if (source.field("clusterTrustBundle").isPresent()) {
        kinds++;
        certificates.checkTrustBundle(source.field("clusterTrustBundle"));
      }
      if (source.field("podCertificate").isPresent()) {
        kinds++;
        certificates.checkPodCertificate(source.field("podCertificate"));
      }
      if (kinds > 1) {
        source.reportForbidden("may not specify more than 1 volume type per source");
      }
    }
  }

  private static void checkKeys(
      ValidatedField volume, ValidatedField projection, Set<String> paths) {
    projection.field("name").requireNonEmpty();
    for (ValidatedField item : projection.field("items").items()) {
      PathRules.checkKeyToPath(item);
      requireUniquePath(volume, item.field("path").text(), projection.field("name").text(), paths);
    }
  }

  /// @param shown the invalid value in the message: upstream prints the path for the downward API,
  ///   otherwise the name of the ConfigMap or Secret
  private static void requireUniquePath(
      ValidatedField volume, String path, String shown, Set<String> paths) {
    if (!path.isEmpty() && !paths.add(path) && volume.hasRoomForErrors()) {
      volume.reportInvalid("conflicting duplicate paths", FieldError.quote(shown));
    }
  }

  private static void checkToken(
      ValidatedField volume, ValidatedField token, PodValidationOptions options) {
    ValidatedField expiry = token.field("expirationSeconds");
    long seconds = expiry.integer().orElse(0);
    if (seconds < MIN_TOKEN_SECONDS) {
      expiry.reportInvalid(
          "may not specify a duration less than 10 minutes", Long.toString(seconds));
    }
    if (seconds > MAX_TOKEN_SECONDS) {
      expiry.reportInvalid("may not specify a duration larger than 2^32 seconds");
    }
    // Upstream reports errors of the token's path at the volume.
    ValidatedField path = token.field("path").withPath(volume.path() + ".path");
    if (path.requireNonEmpty() && !options.allowInvalidTokenPaths()) {
      PathRules.checkNotReserved(path);
    }
    PathRules.checkOwner(token.field("user"));
  }
}
