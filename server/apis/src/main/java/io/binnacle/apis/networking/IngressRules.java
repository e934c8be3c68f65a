package io.binnacle.apis.networking;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.LoadBalancerStatusRules;
import io.binnacle.apis.validation.PortRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Validates Ingresses, as `ValidateIngressCreate` and `ValidateIngressUpdate` of Kubernetes do.
final class IngressRules implements KindRules {
  private static final List<String> PATH_TYPES =
      List.of("Exact", "ImplementationSpecific", "Prefix");
  private static final List<String> BAD_SEQUENCES = List.of("//", "/./", "/../", "%2f", "%2F");
  private static final List<String> BAD_ENDS = List.of("/..", "/.");
  private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

  /// What upstream's messages print as the value of a backend.
  private static final String SHOWN_BACKEND = "\"\"";

  private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";

  /// The pattern that error messages print.
  private static final String WILDCARD_HOST = "\\*\\." + DNS_LABEL + "(\\." + DNS_LABEL + ")*";

  /// The same pattern with a possessive quantifier, so that a long host needs no deep stack.
  private static final Pattern WILDCARD_PATTERN =
      Pattern.compile("\\*\\." + DNS_LABEL + "(\\." + DNS_LABEL + ")*+");

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(
        object.field("spec"),
        /* allowInvalidSecretNames= */ false,
        /* allowInvalidWildcardRules= */ false,
        serviceNameRule(object.other(ObjectValue.empty()).field("spec")));
    ValidatedField name = object.field("spec", "ingressClassName");
    ValidatedField annotation = object.field("metadata", "annotations").entry(CLASS_ANNOTATION);
    if (annotation.isPresent() && name.isPresent() && !annotation.is(name.text())) {
      annotation
          .withPath("annotations." + CLASS_ANNOTATION)
          .reportInvalid("must match `ingressClassName` when both are specified");
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField before = object.other(old).field("spec");
    boolean allowInvalidSecretNames =
        before.field("tls").items().stream()
            .map(tls -> tls.field("secretName").text())
            .anyMatch(name -> !name.isEmpty() && !NameRules.dnsSubdomain(name).isEmpty());
    ObjectNameRule serviceNames = serviceNameRule(before);
    checkSpec(
        object.field("spec"),
        allowInvalidSecretNames,
        hasInvalidWildcardRule(before, serviceNames),
        serviceNames);
  }

  /// Names of Services may start with a digit if the feature gate is enabled, or if the stored
  /// specification already has such a name.
  private static ObjectNameRule serviceNameRule(ValidatedField stored) {
    Stream<ValidatedField> ofPaths =
        stored.field("rules").items().stream()
            .flatMap(rule -> rule.field("http", "paths").items().stream())
            .map(path -> path.field("backend"));
    Stream<ValidatedField> ofDefault =
        stored.has(VersionChange.STORED_DEFAULT_BACKEND_ALLOWED)
            ? Stream.of(stored.field("defaultBackend"))
            : Stream.empty();
    boolean isRelaxed =
        stored.isEnabled(FeatureGate.RELAXED_SERVICE_NAME_VALIDATION)
            || Stream.concat(ofDefault, ofPaths)
                .map(backend -> backend.field("service", "name").text())
                .anyMatch(
                    name ->
                        NameRules.dnsLabel(name).isEmpty()
                            && !NameRules.dns1035Label(name).isEmpty());
    return isRelaxed ? ObjectNameRule.DNS_LABEL : ObjectNameRule.DNS_1035_LABEL;
  }

  /// Whether the stored object has an invalid rule for a wildcard host, which earlier versions did
  /// not validate.
  private static boolean hasInvalidWildcardRule(ValidatedField spec, ObjectNameRule serviceNames) {
    return spec.field("rules").items().stream()
        .filter(rule -> rule.field("host").text().contains("*"))
        .anyMatch(rule -> !rule.field("http").passes(http -> checkHttp(http, serviceNames)));
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    Set<String> known = LoadBalancerStatusRules.storedAddresses(old);
    for (ValidatedField entry : object.field("status", "loadBalancer", "ingress").items()) {
      if (!entry.field("ip").isEmpty()) {
        AddressRules.checkLegacyIp(entry.field("ip"), known);
      }
      LoadBalancerStatusRules.checkHostname(entry.field("hostname"));
    }
  }

  private static void checkSpec(
      ValidatedField spec,
      boolean allowInvalidSecretNames,
      boolean allowInvalidWildcardRules,
      ObjectNameRule serviceNames) {
    ValidatedField rules = spec.field("rules");
    ValidatedField backend = spec.field("defaultBackend");
    if (rules.size() == 0 && !backend.isPresent()) {
      spec.reportInvalid("either `defaultBackend` or `rules` must be specified", rules.goText());
    }
    if (backend.isPresent()) {
      checkBackend(backend, serviceNames);
    }
    rules.items().forEach(rule -> checkRule(rule, allowInvalidWildcardRules, serviceNames));
    for (ValidatedField tls : spec.field("tls").items()) {
      tls.field("hosts").items().forEach(IngressRules::checkHost);
      ValidatedField secret = tls.field("secretName");
      if (!allowInvalidSecretNames && !secret.isEmpty()) {
        secret.check(NameRules::dnsSubdomain);
      }
    }
    spec.field("ingressClassName").checkIfPresent(NameRules::dnsSubdomain);
  }

  private static void checkHost(ValidatedField host) {
    if (!host.text().contains("*")) {
      host.check(NameRules::dnsSubdomain);
    } else if (!WILDCARD_PATTERN.matcher(host.text()).matches()) {
      host.reportInvalid(
          "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain,"
              + " which must consist of lower case alphanumeric characters, '-' or '.' and end"
              + " with an alphanumeric character (e.g. '*.example.com', regex used for validation"
              + " is '"
              + WILDCARD_HOST
              + "')");
    }
  }

  private static void checkRule(
      ValidatedField rule, boolean allowInvalidWildcardRules, ObjectNameRule serviceNames) {
    ValidatedField host = rule.field("host");
    if (!host.isEmpty()) {
      if (IpAddress.parse(host.text()).isPresent()) {
        host.reportInvalid("must be a DNS name, not an IP address");
      }
      checkHost(host);
    }
    if (!allowInvalidWildcardRules || !host.text().contains("*")) {
      checkHttp(rule.field("http"), serviceNames);
    }
  }

  private static void checkHttp(ValidatedField http, ObjectNameRule serviceNames) {
    if (http.isPresent()) {
      http.field("paths").requireNonEmpty();
      http.field("paths").items().forEach(path -> checkPath(path, serviceNames));
    }
  }

  private static void checkPath(ValidatedField route, ObjectNameRule serviceNames) {
    ValidatedField type = route.field("pathType");
    ValidatedField path = route.field("path");
    if (!type.requirePresent("pathType must be specified")) {
      return;
    }
    String shown = FieldError.quote(path.text());
    boolean exactOrPrefix = type.isOneOf("Exact", "Prefix");
    boolean relative = !path.text().startsWith("/");
    if (exactOrPrefix
        ? relative
        : type.is("ImplementationSpecific") && relative && !path.isEmpty()) {
      path.reportInvalid("must be an absolute path", shown);
    }
    if (exactOrPrefix) {
      BAD_SEQUENCES.stream()
          .filter(path.text()::contains)
          .forEach(bad -> path.reportInvalid("must not contain '" + bad + "'"));
      BAD_ENDS.stream()
          .filter(path.text()::endsWith)
          .forEach(bad -> path.reportInvalid("cannot end with '" + bad + "'"));
    }
    type.requireOneOf(PATH_TYPES);
    checkBackend(route.field("backend"), serviceNames);
  }

  private static void checkBackend(ValidatedField backend, ObjectNameRule serviceNames) {
    ValidatedField resource = backend.field("resource");
    ValidatedField service = backend.field("service");
    if (resource.isPresent() && service.isPresent()) {
      backend.reportInvalid("cannot set both resource and service backends", SHOWN_BACKEND);
    } else if (resource.isPresent()) {
      ReferenceRules.checkLocalReference(resource);
    } else if (service.isPresent()) {
      checkServiceBackend(backend, service, serviceNames);
    } else {
      backend.reportInvalid("resource or service backend is required", SHOWN_BACKEND);
    }
  }

  private static void checkServiceBackend(
      ValidatedField backend, ValidatedField service, ObjectNameRule serviceNames) {
    service.field("name").checkRequired(serviceNames::errors);
    ValidatedField name = service.field("port", "name");
    ValidatedField number = service.field("port", "number");
    if (!name.isEmpty() && !number.isEmpty()) {
      backend.reportInvalid("cannot set both port name & port number", SHOWN_BACKEND);
    } else if (!name.isEmpty()) {
      name.check(Formats::portName);
    } else if (!number.isEmpty()) {
      PortRules.checkNumber(number);
    } else {
      backend.reportRequired("port name or number is required");
    }
  }
}
