package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.regex.Pattern;

/// Validates the iSCSI source of a persistent volume, as `validateISCSIPersistentVolumeSource` of
/// Kubernetes does.
final class IscsiRules {
  private static final Pattern IQN =
      Pattern.compile("iqn\\.\\d{4}-\\d{2}\\.([a-zA-Z0-9\\-.]+)(:[^,;*&$|\\s]+)$");
  private static final Pattern EUI = Pattern.compile("^eui.[a-zA-Z0-9]{16}$");
  private static final Pattern NAA = Pattern.compile("^naa.[a-zA-Z0-9]{32}$");
  private static final int LONGEST_NAMES = 64;

  private IscsiRules() {}

  /// @param volumeName the name of the persistent volume
  static void check(ValidatedField source, String volumeName) {
    ValidatedField portal = source.field("targetPortal");
    ValidatedField initiator = source.field("initiatorName");
    portal.requireNonEmpty();
    if (initiator.isPresent() && (volumeName + ":" + portal.text()).length() > LONGEST_NAMES) {
      // In error messages, upstream writes this field and `initiatorname` in lower case.
      portal
          .withPath(source.path() + ".targetportal")
          .reportInvalid(
              "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if"
                  + " iscsi.initiatorName is specified.");
    }
    ValidatedField name = source.field("iqn");
    if (name.requireNonEmpty() && !isWellFormed(name.text())) {
      name.reportInvalid("must be valid format");
    }
    source.field("lun").requireBetween(0, 255);
    ValidatedField secret = source.field("secretRef");
    boolean chap =
        source.field("chapAuthDiscovery").isTrue() || source.field("chapAuthSession").isTrue();
    if (chap && !secret.isPresent()) {
      secret.reportRequired();
    }
    if (secret.isPresent()) {
      secret.field("name").requireNonEmpty();
    }
    if (initiator.isPresent() && !isWellFormed(initiator.text())) {
      initiator.withPath(source.path() + ".initiatorname").reportInvalid("must be valid format");
    }
  }

  private static boolean isWellFormed(String name) {
    if (name.startsWith("iqn")) {
      return IQN.matcher(name).find();
    }
    return name.startsWith("eui") ? EUI.matcher(name).find() : NAA.matcher(name).find();
  }
}
