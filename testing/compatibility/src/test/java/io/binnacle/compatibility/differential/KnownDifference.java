package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The entries of `docs/reference/differences.md` that sequences can reach. Each explains single
/// values; all other values of the step are still compared.
enum KnownDifference {
  /// kube-apiserver replaces a null when it reads an object, and stores the result with the next
  /// update.
  STORED_WITH_NEXT_UPDATE {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      Predicate<JsonElement> changesOnReading =
          switch (sequence.target().resource()) {
            case "secrets" -> object -> hasNullValue(Json.at(object, "data"));
            case "configmaps" -> object -> hasNullValue(Json.at(object, "binaryData"));
            default -> _ -> false;
          };
      return isOfAnIdleWrite(difference) && lastWrites(sequence).anyMatch(changesOnReading);
    }

    private static boolean hasNullValue(JsonElement map) {
      return Json.names(map).stream().anyMatch(key -> Json.at(map, key).isJsonNull());
    }
  },

  /// A JSON patch or a merge patch makes kube-apiserver 1.38 escape the keys of `managedFields`.
  ESCAPED_FIELD_KEYS {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      return isOfAnIdleWrite(difference)
          && lastWrites(sequence)
              .anyMatch(
                  object ->
                      UNESCAPED_KEY
                          .matcher(Json.at(object, "metadata", "managedFields").toString())
                          .find());
    }
  },

  /// After a strategic merge patch, kube-apiserver leaves the keys of maps out of such a path.
  PATH_OF_UNKNOWN_FIELD {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      String path =
          "(unknown field \\W+)[^\\\\\"]*\\.(counters|capacity|attributes|properties)\\.[^\\\\\"]*";
      return difference
              .binnacle()
              .replaceAll(path, "$1$2")
              .equals(difference.kubernetes().replaceAll(path, "$1$2"))
          && sequence.steps().getLast().contentType().contains("strategic");
    }
  },

  /// A message can show an empty list or map as null, or the reverse.
  EMPTY_VALUE_IN_MESSAGE {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      String empty = "\\[]|\\{}";
      return difference.path().endsWith(".message")
          && difference
              .binnacle()
              .replaceAll(empty, "null")
              .equals(difference.kubernetes().replaceAll(empty, "null"));
    }
  },

  /// Only the store of kube-apiserver removes this field.
  SELF_LINK_IN_DRY_RUN {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      return difference.path().endsWith("body.metadata.selfLink")
          && difference.binnacle().equals(Difference.ABSENT)
          && !sequence.steps().getLast().isWrite();
    }
  },

  /// Binnacle does not tell which part of a certificate is malformed.
  MALFORMED_CERTIFICATE {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      String reason = "x509: [^\"]*";
      return difference.binnacle().contains("x509: malformed certificate")
          && difference
              .binnacle()
              .replaceAll(reason, "")
              .equals(difference.kubernetes().replaceAll(reason, ""));
    }
  },

  /// kube-apiserver adds no suffix to the `generateName` of an IPAddress. Both reject the name.
  GENERATED_IP_ADDRESS {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      return sequence.target().resource().equals("ipaddresses")
          && difference.binnacle().replaceAll("\\$suffix\\d+", "").equals(difference.kubernetes());
    }
  },

  /// kube-apiserver panics on some invalid CRDs, and resets the stream.
  PANIC_ON_INVALID_CRD {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      return sequence.target().resource().equals("customresourcedefinitions")
          && Json.at(sequence.expected().getLast(), "code").toString().equals("0")
          && (difference.path().equals("body") || difference.binnacle().equals("422"));
    }
  },

  /// Before it rejects an update that makes a Service headless, kube-apiserver allocates an address
  /// of the second family.
  HEADLESS_WITH_SECOND_ADDRESS {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      return difference.path().matches("body\\.(message|details\\.causes\\..*)")
          && sequence.expected().reversed().stream()
              .limit(1)
              .map(response -> Json.at(response, "body", "details", "causes").toString())
              .anyMatch(
                  causes ->
                      causes.contains("'None' must be the first and only value")
                          && causes.contains("may not change once set"));
    }
  },

  /// kube-apiserver derives this field whenever it reads a Service.
  EXTERNAL_NAME_CLUSTER_IPS {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      return difference.path().equals("body.spec.clusterIPs")
          && difference.binnacle().equals(Difference.ABSENT)
          && Json.text(sequence.expected().getLast(), "body", "spec", "type")
              .equals("ExternalName");
    }
  },

  /// kube-apiserver hides this field of an ExternalName Service from GET, but not from all readers.
  EXTERNAL_NAME_TRAFFIC_POLICY {
    @Override
    boolean explains(Difference difference, Sequence sequence) {
      boolean isAboutTheField =
          difference.path().endsWith(".spec.internalTrafficPolicy")
              && !difference.path().equals("stored.spec.internalTrafficPolicy");
      boolean isOrWasExternalName =
          sequence.expected().reversed().stream()
              .limit(2)
              .anyMatch(observed -> observed.toString().contains("\"type\":\"ExternalName\""));
      return isOrWasExternalName && isAboutTheField;
    }
  };

  /// @param sequence ends with the step that has the difference
  abstract boolean explains(Difference difference, Sequence sequence);

  static Optional<KnownDifference> explaining(Difference difference, Sequence sequence) {
    return Arrays.stream(values())
        .filter(known -> known.explains(difference, sequence))
        .findFirst();
  }

  /// Whether only kube-apiserver shows a new resource version, or the event for it. A change of any
  /// other field is a difference of its own.
  private static final Pattern UNESCAPED_KEY = Pattern.compile("[<>&]");

  private static boolean isOfAnIdleWrite(Difference difference) {
    return difference.path().equals("events.0")
        ? difference.binnacle().equals(Difference.ABSENT)
        : difference.path().endsWith(".metadata.resourceVersion")
            && difference.binnacle().equals("\"$version1\"")
            && difference.kubernetes().equals("\"$version2\"");
  }

  /// Returns the last two objects that kube-apiserver stored. The validating webhook sees what is
  /// stored, which a client does not.
  private static Stream<JsonElement> lastWrites(Sequence sequence) {
    return sequence.expected().reversed().stream()
        .filter(observed -> !Json.items(observed, "events").isEmpty())
        .flatMap(observed -> Json.items(observed, "reviews").reversed().stream().limit(1))
        .map(review -> Json.at(review, "request", "object"))
        .filter(JsonElement::isJsonObject)
        .limit(2);
  }
}
