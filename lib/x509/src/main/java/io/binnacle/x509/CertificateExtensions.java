package io.binnacle.x509;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.Bytes;
import java.security.cert.CertificateParsingException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// The extensions of a certificate that Go's verification uses.
///
/// @param forbidsSigning whether a key usage is set, and lacks `keyCertSign`
/// @param forbidsServers whether an extended key usage is set, and lacks `serverAuth`
/// @param hasUnhandledCritical whether an extension that Go does not understand is critical
record CertificateExtensions(
    Optional<BasicConstraints> basicConstraints,
    Optional<List<SubjectAltName>> alternativeNames,
    Optional<NameConstraints> nameConstraints,
    CertificatePolicies policies,
    Bytes subjectKeyId,
    Bytes authorityKeyId,
    boolean forbidsSigning,
    boolean forbidsServers,
    boolean hasUnhandledCritical) {
  private static final Bytes NO_KEY_ID = Bytes.wrap(new byte[0]);

  static final CertificateExtensions NONE =
      new CertificateExtensions(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          CertificatePolicies.NONE,
          NO_KEY_ID,
          NO_KEY_ID,
          /* forbidsSigning= */ false,
          /* forbidsServers= */ false,
          /* hasUnhandledCritical= */ false);

  private static final String SUBJECT_KEY_ID = "2.5.29.14";
  private static final String KEY_USAGE = "2.5.29.15";
  private static final String ALTERNATIVE_NAMES = "2.5.29.17";
  private static final String BASIC_CONSTRAINTS = "2.5.29.19";
  private static final String NAME_CONSTRAINTS = "2.5.29.30";
  private static final String CRL_DISTRIBUTION_POINTS = "2.5.29.31";
  private static final String POLICIES = "2.5.29.32";
  private static final String POLICY_MAPPINGS = "2.5.29.33";
  private static final String AUTHORITY_KEY_ID = "2.5.29.35";
  private static final String POLICY_CONSTRAINTS = "2.5.29.36";
  private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
  private static final String INHIBIT_ANY_POLICY = "2.5.29.54";

  private static final Set<String> HANDLED =
      Set.of(
          KEY_USAGE,
          ALTERNATIVE_NAMES,
          BASIC_CONSTRAINTS,
          NAME_CONSTRAINTS,
          CRL_DISTRIBUTION_POINTS,
          POLICIES,
          POLICY_MAPPINGS,
          POLICY_CONSTRAINTS,
          EXTENDED_KEY_USAGE,
          INHIBIT_ANY_POLICY);

  private static final Map<String, String> NEVER_CRITICAL =
      Map.of(
          SUBJECT_KEY_ID,
          "subject key identifier",
          AUTHORITY_KEY_ID,
          "authority key identifier",
          "1.3.6.1.5.5.7.1.1",
          "authority info access");

  /// `serverAuth` and `anyExtendedKeyUsage`.
  private static final Set<String> SERVER_USAGES = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

  private static final int KEY_CERT_SIGN = 0x04;
  private static final int KEY_IDENTIFIER = 0x80;

  /// @param maxPathLength how many intermediate CAs may follow
  record BasicConstraints(boolean isCa, OptionalInt maxPathLength) {}

  /// The values of a certificate's extensions, by object identifier.
  private record Values(Map<String, byte[]> byId) {
    <T> Optional<T> read(String id, int tag, Der.Reader<T> reader)
        throws CertificateParsingException {
      byte[] value = byId.get(id);
      return value == null ? Optional.empty() : Optional.of(reader.read(Der.of(value, tag)));
    }
  }

  static CertificateExtensions read(Der extensions) throws CertificateParsingException {
    Map<String, byte[]> byId = new HashMap<>();
    Set<String> critical = new HashSet<>();
    while (extensions.hasNext()) {
      Der extension = extensions.next(Der.SEQUENCE);
      String id = extension.nextIdentifier();
      if (extension.nextFlag()) {
        if (NEVER_CRITICAL.containsKey(id)) {
          throw new CertificateParsingException(
              "x509: " + NEVER_CRITICAL.get(id) + " incorrectly marked critical");
        }
        critical.add(id);
      }
      if (byId.put(id, extension.next(Der.OCTET_STRING).content()) != null) {
        throw new CertificateParsingException(
            "x509: certificate contains duplicate extension with OID " + FieldError.quote(id));
      }
    }
    return of(new Values(byId), critical);
  }

  private static CertificateExtensions of(Values values, Set<String> critical)
      throws CertificateParsingException {
    Optional<List<SubjectAltName>> names =
        values.read(ALTERNATIVE_NAMES, Der.SEQUENCE, der -> SubjectAltName.readAll(der.encoded()));
    Optional<NameConstraints> constraints =
        values.read(NAME_CONSTRAINTS, Der.SEQUENCE, NameConstraints::read);
    boolean hasUnhandledCritical =
        !HANDLED.containsAll(critical)
            || (critical.contains(ALTERNATIVE_NAMES) && names.filter(List::isEmpty).isPresent())
            || (critical.contains(NAME_CONSTRAINTS)
                && constraints.filter(NameConstraints::hasUnknownKinds).isPresent());
    return new CertificateExtensions(
        values.read(BASIC_CONSTRAINTS, Der.SEQUENCE, CertificateExtensions::readBasicConstraints),
        names,
        constraints,
        new CertificatePolicies(
            values.read(POLICIES, Der.SEQUENCE, CertificatePolicies::readIds).orElse(Set.of()),
            values
                .read(POLICY_MAPPINGS, Der.SEQUENCE, CertificatePolicies::readMappings)
                .orElse(Map.of()),
            values
                .read(POLICY_CONSTRAINTS, Der.SEQUENCE, CertificatePolicies::readConstraints)
                .orElse(CertificatePolicies.NONE.constraints()),
            values.read(INHIBIT_ANY_POLICY, Der.INTEGER, Der::count).orElse(Integer.MAX_VALUE)),
        values
            .read(SUBJECT_KEY_ID, Der.OCTET_STRING, der -> Bytes.wrap(der.content()))
            .orElse(NO_KEY_ID),
        values
            .read(AUTHORITY_KEY_ID, Der.SEQUENCE, CertificateExtensions::readKeyId)
            .orElse(NO_KEY_ID),
        values.read(KEY_USAGE, Der.BIT_STRING, CertificateExtensions::lacksCertSign).orElse(false),
        values
            .read(EXTENDED_KEY_USAGE, Der.SEQUENCE, CertificateExtensions::lacksServerAuth)
            .orElse(false),
        hasUnhandledCritical);
  }

  private static BasicConstraints readBasicConstraints(Der constraints)
      throws CertificateParsingException {
    return new BasicConstraints(
        constraints.nextFlag(),
        constraints.hasNext(Der.INTEGER)
            ? OptionalInt.of(constraints.next().count())
            : OptionalInt.empty());
  }

  private static Bytes readKeyId(Der identifier) throws CertificateParsingException {
    return identifier
        .optional(KEY_IDENTIFIER)
        .map(id -> Bytes.wrap(id.content()))
        .orElse(NO_KEY_ID);
  }

  private static boolean lacksCertSign(Der usage) throws CertificateParsingException {
    byte[] bits = usage.bits();
    boolean isSet = (bits.length > 0 && bits[0] != 0) || (bits.length > 1 && bits[1] < 0);
    return isSet && (bits[0] & KEY_CERT_SIGN) == 0;
  }

  private static boolean lacksServerAuth(Der usages) throws CertificateParsingException {
    Set<String> ids = new HashSet<>();
    while (usages.hasNext()) {
      ids.add(usages.nextIdentifier());
    }
    return !ids.isEmpty() && ids.stream().noneMatch(SERVER_USAGES::contains);
  }

  /// Returns the subject alternative names of one kind.
  List<SubjectAltName> names(SubjectAltName.Kind kind) {
    return alternativeNames.orElse(List.of()).stream().filter(name -> name.kind() == kind).toList();
  }
}
