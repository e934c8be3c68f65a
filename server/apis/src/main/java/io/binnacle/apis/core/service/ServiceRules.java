package io.binnacle.apis.core.service;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.LoadBalancerStatusRules;
import io.binnacle.apis.validation.PortRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates Services, as `validateService` of Kubernetes does.
final class ServiceRules implements KindRules {
  private static final List<String> TYPES =
      List.of("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
  private static final int LONGEST_AFFINITY = 86400;
  private static final String HINTS = "service.kubernetes.io/topology-aware-hints";
  private static final String MODE = "service.kubernetes.io/topology-mode";

  @Override
  public void validateCreate(ValidatedField object) {
    if (checkAddresses(object, ObjectValue.empty())) {
      check(object, ObjectValue.empty());
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    if (checkAddresses(object, old)) {
      ServiceUpdateRules.check(object.field("spec"), old);
      check(object, old);
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    LoadBalancerStatusRules.check(object, old);
  }

  /// Reports the errors in the cluster IPs and IP families. Returns whether there are none: only
  /// then is the rest of the Service validated.
  private static boolean checkAddresses(ValidatedField object, ObjectValue old) {
    List<FieldError> errors = ServiceAddressRules.errors(object.object(), old, object.features());
    errors.forEach(object::report);
    return errors.isEmpty();
  }

  private static void check(ValidatedField object, ObjectValue old) {
    checkTopology(object.field("metadata", "annotations"));
    ValidatedField spec = object.field("spec");
    ValidatedField ports = spec.field("ports");
    boolean headless = isHeadless(spec);
    if (ports.size() == 0 && !headless && !spec.field("type").is("ExternalName")) {
      ports.reportRequired();
    }
    checkType(spec, headless);
    Set<String> names = new HashSet<>();
    ports.items().forEach(port -> checkPort(port, ports.size() > 1, names));
    SelectorRules.checkLabels(spec.field("selector"));
    checkAffinity(spec);
    Set<String> storedAddresses = HashTables.setOf(old.texts("spec", "externalIPs"));
    for (ValidatedField address : spec.field("externalIPs").items()) {
      if (AddressRules.checkLegacyIp(address, storedAddresses)) {
        AddressRules.checkEndpointIp(address);
      }
    }
    spec.field("type").checkRequiredEnum(TYPES);
    checkNodePortsAndDuplicates(spec, ports.items());
    ServiceTrafficRules.check(object, old);
  }

  static boolean isHeadless(ValidatedField spec) {
    List<ValidatedField> addresses = spec.field("clusterIPs").items();
    return addresses.size() == 1 && addresses.getFirst().is("None");
  }

  private static void checkTopology(ValidatedField annotations) {
    ValidatedField mode = annotations.entry(MODE);
    ValidatedField hints = annotations.entry(HINTS);
    if (mode.isPresent() && hints.isPresent() && !mode.text().equals(hints.text())) {
      mode.reportInvalid("must match annotations[" + HINTS + "] when both are specified");
    }
  }

  private static void checkType(ValidatedField spec, boolean headless) {
    String type = spec.field("type").text();
    switch (type) {
      case "LoadBalancer", "NodePort" -> {
        if (headless) {
          spec.field("clusterIPs")
              .items()
              .getFirst()
              .reportInvalid("may not be set to 'None' for " + type + " services");
        }
      }
      case "ExternalName" -> checkExternalName(spec);
      default -> {}
    }
  }

  private static void checkExternalName(ValidatedField spec) {
    for (String member : List.of("clusterIPs", "ipFamilies", "ipFamilyPolicy")) {
      ValidatedField field = spec.field(member);
      if (field.size() > 0 || (member.equals("ipFamilyPolicy") && field.isPresent())) {
        field.reportForbidden("may not be set for ExternalName services");
      }
    }
    ValidatedField name = spec.field("externalName");
    String text = name.text().endsWith(".") ? withoutDot(name.text()) : name.text();
    if (text.isEmpty()) {
      name.reportRequired();
    } else {
      name.checkText(text, NameRules::dnsSubdomain);
    }
  }

  private static String withoutDot(String name) {
    return name.substring(0, name.length() - 1);
  }

  private static void checkPort(ValidatedField port, boolean nameRequired, Set<String> names) {
    ValidatedField name = port.field("name");
    if (nameRequired && name.isEmpty()) {
      name.reportRequired();
    } else if (!name.isEmpty()) {
      name.check(NameRules::dnsLabel);
      name.requireUnique(names);
    }
    PortRules.checkNumber(port.field("port"));
    PortRules.checkProtocol(port.field("protocol"));
    PortRules.checkNumberOrName(port.field("targetPort"));
    port.field("appProtocol").checkIfPresent(port::labelKeyErrors);
  }

  private static void checkAffinity(ValidatedField spec) {
    ValidatedField affinity = spec.field("sessionAffinity");
    affinity.checkRequiredEnum(List.of("ClientIP", "None"));
    ValidatedField config = spec.field("sessionAffinityConfig");
    if (affinity.is("None") && config.isPresent()) {
      config.reportForbidden("must not be set when session affinity is None");
    }
    if (!affinity.is("ClientIP")) {
      return;
    }
    ValidatedField timeout = config.field("clientIP", "timeoutSeconds");
    for (ValidatedField part : List.of(config, config.field("clientIP"), timeout)) {
      if (!part.requirePresent("when session affinity type is ClientIP")) {
        return;
      }
    }
    long seconds = timeout.integer().orElse(0);
    if (seconds <= 0 || seconds > LONGEST_AFFINITY) {
      timeout.reportInvalid("must be greater than 0 and less than " + LONGEST_AFFINITY);
    }
  }

  private static void checkNodePortsAndDuplicates(ValidatedField spec, List<ValidatedField> ports) {
    if (spec.field("type").is("ClusterIP")) {
      for (ValidatedField port : ports) {
        port.field("nodePort").forbidIfNotEmpty("may not be used when `type` is 'ClusterIP'");
      }
    }
    Set<String> nodePorts = new HashSet<>();
    for (ValidatedField port : ports) {
      ValidatedField nodePort = port.field("nodePort");
      if (!nodePort.isEmpty()
          && !nodePorts.add(port.field("protocol").text() + " " + nodePort.goText())) {
        nodePort.reportDuplicate();
      }
    }
    Set<String> numbers = new HashSet<>();
    for (ValidatedField port : ports) {
      long number = port.field("port").integer().orElse(0);
      String protocol = port.field("protocol").text();
      if (!numbers.add(protocol + " " + number)) {
        port.report(FieldError.duplicate(port.path(), goPort(port)));
      }
    }
  }

  /// Prints the Go struct by which upstream finds duplicate ports: only the protocol and the port
  /// number are set in it.
  private static String goPort(ValidatedField port) {
    ObjectValue key =
        ObjectValue.builder()
            .put("protocol", port.field("protocol").text())
            .put("port", port.field("port").integer().orElse(0))
            .build();
    return GoStruct.SERVICE_PORT.toJson(port.withValue(key));
  }
}
