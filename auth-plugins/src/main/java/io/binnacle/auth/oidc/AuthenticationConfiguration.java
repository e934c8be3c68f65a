package io.binnacle.auth.oidc;

import static io.binnacle.apimachinery.validation.FieldType.Scalar.BOOLEAN;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.STRING;

import io.binnacle.apimachinery.validation.FieldType;
import io.binnacle.apimachinery.validation.FieldType.ListOf;
import io.binnacle.apimachinery.validation.FieldType.Mismatch;
import io.binnacle.apimachinery.validation.FieldType.Struct;
import io.binnacle.apimachinery.validation.FieldType.WrongType;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Set;

/// The fields of an `apiserver.config.k8s.io AuthenticationConfiguration`, which are the same in
/// its three versions. As in kube-apiserver, unknown fields are errors: a misspelled validation
/// rule would otherwise be ignored.
final class AuthenticationConfiguration {
  private static final String GROUP = "apiserver.config.k8s.io/";
  private static final Set<String> VERSIONS = Set.of("v1", "v1beta1", "v1alpha1");

  private static final FieldType ISSUER =
      Struct.of(STRING, "url", "discoveryURL", "certificateAuthority")
          .and(STRING, "audienceMatchPolicy", "egressSelectorType")
          .and(new ListOf(STRING), "audiences");
  private static final FieldType MAPPINGS =
      Struct.of(Struct.of(STRING, "claim", "prefix", "expression"), "username", "groups")
          .and(Struct.of(STRING, "claim", "expression"), "uid")
          .and(new ListOf(Struct.of(STRING, "key", "valueExpression")), "extra");
  private static final FieldType CLAIM_RULE =
      Struct.of(STRING, "claim", "requiredValue", "expression", "message");
  private static final FieldType JWT =
      Struct.of(ISSUER, "issuer")
          .and(new ListOf(CLAIM_RULE), "claimValidationRules")
          .and(MAPPINGS, "claimMappings")
          .and(new ListOf(Struct.of(STRING, "expression", "message")), "userValidationRules");
  private static final FieldType ANONYMOUS =
      Struct.of(BOOLEAN, "enabled").and(new ListOf(Struct.of(STRING, "path")), "conditions");
  private static final FieldType FILE =
      Struct.of(STRING, "apiVersion", "kind")
          .and(new ListOf(JWT), "jwt")
          .and(ANONYMOUS, "anonymous");

  private AuthenticationConfiguration() {}

  /// @throws SpiException when the kind is another one, or a field is unknown or has a wrong type
  static void checkFields(ObjectValue file) throws SpiException {
    String version = file.text("apiVersion").orElse("");
    String kind = file.text("kind").orElse("");
    boolean isKnown =
        kind.equals("AuthenticationConfiguration")
            && version.startsWith(GROUP)
            && VERSIONS.contains(version.substring(GROUP.length()));
    if (!isKnown) {
      throw SpiException.misconfigured(
          kind.isEmpty() || version.isEmpty()
              ? "apiVersion and kind are required: " + GROUP + "v1 and AuthenticationConfiguration"
              : "no kind \"" + kind + "\" is registered for version \"" + version + "\"");
    }
    List<String> errors =
        FILE.mismatches(ValidatedField.ignoringErrors(file))
            .map(AuthenticationConfiguration::describe)
            .toList();
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured("strict decoding error: " + String.join(", ", errors));
    }
  }

  private static String describe(Mismatch mismatch) {
    String field = "field \"" + mismatch.field().path() + "\"";
    if (!(mismatch instanceof WrongType(_, FieldType expected))) {
      return "unknown " + field;
    }
    String hint = "; put numbers and words like true in quotation marks";
    return field + " must be " + expected.description() + (expected.equals(STRING) ? hint : "");
  }
}
