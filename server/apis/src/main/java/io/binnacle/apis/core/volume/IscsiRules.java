package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.Map;
import java.util.regex.Pattern;

/// Validates the iSCSI sources of pods and PersistentVolumes.
final class IscsiRules {
  private static final Pattern IQN =
      Pattern.compile("iqn\\.\\d{4}-\\d{2}\\.([a-zA-Z0-9\\-.]+)(:[^,;*&$|\\s]+)$");
  private static final Pattern EUI = Pattern.compile("^eui.[a-zA-Z0-9]{16}$");
  private static final Pattern NAA = Pattern.compile("^naa.[a-zA-Z0-9]{32}$");
  private static final Map<String, Pattern> FORMATS = Map.of("iqn", IQN, "eui", EUI, "naa", NAA);
  private static final int LONGEST_NAMES = 64;
  private static final String PREFIX_HINT = " starting with iqn, eui, or naa";

  private IscsiRules() {}

  static void checkInPod(ValidatedField source) {
    source.field("targetPortal").requireNonEmpty();
    checkTarget(source, PREFIX_HINT);
    checkInitiator(source, PREFIX_HINT);
  }

  /// @param volumeName the name of the persistent volume
  static void checkPersistent(ValidatedField source, String volumeName) {
    ValidatedField portal = source.field("targetPortal");
    ValidatedField initiator = source.field("initiatorName");
    portal.requireNonEmpty();
    if (initiator.isPresent() && (volumeName + ":" + portal.text()).length() > LONGEST_NAMES) {
      // In error messages, upstream writes this field in lower case.
      portal
          .withPath(source.path() + ".targetportal")
          .reportInvalid(
              "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if"
                  + " iscsi.initiatorName is specified.");
    }
    checkTarget(source, "");
    InTreeVolumeRules.requireSecretName(source);
    checkInitiator(source, "");
  }

  private static void checkTarget(ValidatedField source, String hint) {
    if (source.field("iqn").requireNonEmpty()) {
      checkName(source.field("iqn"), hint);
    }
    source.field("lun").requireBetween(0, 255);
    if (source.field("chapAuthDiscovery").isTrue() || source.field("chapAuthSession").isTrue()) {
      source.field("secretRef").requirePresent();
    }
  }

  private static void checkInitiator(ValidatedField source, String hint) {
    ValidatedField initiator = source.field("initiatorName");
    if (initiator.isPresent()) {
      // Upstream's path has the field's name in lower case.
      checkName(initiator.withPath(source.path() + ".initiatorname"), hint);
    }
  }

  /// @param hint the end of the message about a name with an unknown prefix
  private static void checkName(ValidatedField name, String hint) {
    String text = name.text();
    Pattern format = FORMATS.get(text.substring(0, Math.min(text.length(), 3)));
    if (format == null) {
      name.reportInvalid("must be valid format" + hint);
    } else if (!format.matcher(text).find()) {
      name.reportInvalid("must be valid format");
    }
  }
}
