package io.binnacle.apis.resource;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.apis.validation.StoredExpressions;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeviceVariables;
import io.binnacle.cel.Program;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates the device requests, constraints and configuration of claims and claim templates.
final class DeviceRequestRules {
  static final int MAX_REQUESTS = 32;
  static final int MAX_CONFIGURATIONS = 32;
  static final int MAX_CONSTRAINTS = 32;
  static final int MAX_ALTERNATIVES = 8;
  static final int MAX_SELECTORS = 32;
  private static final int MAX_EXPRESSION_BYTES = 10 * 1024;
  private static final long MAX_SELECTOR_COST = 1_000_000;
  private static final Set<String> RESULT_TYPES = Set.of("bool", "google.protobuf.Any");
  private static final int MAX_PARAMETER_BYTES = 10 * 1024;
  private static final String EXACTLY_ONE =
      "exactly one of `exactly` or `firstAvailable` is required";

  private DeviceRequestRules() {}

  /// Validates `devices` of a claim.
  static void check(ValidatedField devices) {
    DeviceRequestNames names = DeviceRequestNames.of(devices);
    LimitedListRules.checkUniqueItems(
        devices.field("requests"), MAX_REQUESTS, DeviceRequestRules::checkRequest, "name");
    LimitedListRules.checkItems(
        devices.field("constraints"),
        MAX_CONSTRAINTS,
        constraint -> checkConstraint(constraint, names));
    LimitedListRules.checkItems(
        devices.field("config"),
        MAX_CONFIGURATIONS,
        configuration -> {
          checkReferences(configuration.field("requests"), names);
          checkConfiguration(configuration);
        });
  }

  /// Validates a list of references to requests.
  static void checkReferences(ValidatedField requests, DeviceRequestNames names) {
    LimitedListRules.checkUniqueValues(
        requests, MAX_REQUESTS, names::check, ValidatedField::goText);
  }

  private static void checkRequest(ValidatedField request) {
    DeviceNameRules.checkLabel(request.field("name"));
    ValidatedField exactly = request.field("exactly");
    ValidatedField first = request.field("firstAvailable");
    boolean hasAlternatives = first.size() > 0;
    boolean hasBoth = hasAlternatives && exactly.isPresent();
    if (!hasBoth || !request.has(VersionChange.DRA_REQUEST_UNION)) {
      LimitedListRules.checkUniqueItems(
          first,
          MAX_ALTERNATIVES,
          subrequest -> {
            DeviceNameRules.checkLabel(subrequest.field("name"));
            checkDeviceRequest(subrequest);
          },
          "name");
      exactly.ifPresent(DeviceRequestRules::checkDeviceRequest);
    }
    if (hasBoth) {
      request.reportInvalid(EXACTLY_ONE + ", but multiple fields are set", "null");
    } else if (!hasAlternatives && !exactly.isPresent()) {
      request.reportRequired(EXACTLY_ONE);
    }
  }

  private static void checkDeviceRequest(ValidatedField deviceRequest) {
    deviceRequest.field("deviceClassName").checkRequired(NameRules::dnsSubdomain);
    checkSelectors(deviceRequest.field("selectors"));
    ValidatedField mode = deviceRequest.field("allocationMode");
    ValidatedField count = deviceRequest.field("count");
    long number = count.integer().orElse(0);
    if (mode.is("All")) {
      if (number != 0) {
        count.reportInvalid("must not be specified when allocationMode is 'All'");
      }
    } else if (!mode.is("ExactCount")) {
      mode.requireOneOf(List.of("All", "ExactCount"));
    } else if (number <= 0) {
      count.reportInvalid("must be greater than zero", Long.toString(number));
    }
    deviceRequest.field("tolerations").items().forEach(DeviceRequestRules::checkToleration);
    DeviceRules.checkCapacityNames(deviceRequest.field("capacity", "requests"));
  }

  /// Validates CEL selectors of devices.
  static void checkSelectors(ValidatedField selectors) {
    LimitedListRules.checkItems(
        selectors,
        MAX_SELECTORS,
        selector -> {
          ValidatedField cel = selector.field("cel");
          if (!cel.isPresent()) {
            cel.reportRequired();
          } else if (NameRules.bytes(cel.field("expression").text()) > MAX_EXPRESSION_BYTES) {
            cel.field("expression").reportTooLong(MAX_EXPRESSION_BYTES);
          } else {
            checkExpression(cel.field("expression"));
          }
        });
  }

  private static void checkExpression(ValidatedField expression) {
    switch (DeviceVariables.environmentOfNewSelectors(expression.features())
        .compileSubmitted(expression.text(), StoredExpressions.NONE::contains)) {
      case Compilation.Refused(String listing) ->
          expression.reportInvalidString("compilation failed: " + listing);
      case Compilation.Compiled(Program program) -> checkSelector(expression, program);
    }
  }

  private static void checkSelector(ValidatedField expression, Program program) {
    Optional<String> instantiationError = program.instantiationError();
    if (!RESULT_TYPES.contains(program.resultType())) {
      expression.reportInvalid(
          "must evaluate to bool or the unknown type, not " + program.resultType());
    } else if (instantiationError.isPresent()) {
      expression.report(
          FieldError.internal(
              expression.path(), "program instantiation failed: " + instantiationError.get()));
    } else if (Long.compareUnsigned(program.deviceSelectorCost(), MAX_SELECTOR_COST) > 0) {
      expression.reportForbidden("too complex, exceeds cost limit");
    }
  }

  static void checkToleration(ValidatedField toleration) {
    if (!toleration.field("key").isEmpty()) {
      SelectorRules.checkKey(toleration.field("key"));
    }
    ValidatedField value = toleration.field("value");
    ValidatedField operator = toleration.field("operator");
    if (operator.is("Exists")) {
      if (!value.isEmpty()) {
        value.reportInvalid("must be empty for operator `Exists`");
      }
    } else if (operator.is("Equal")) {
      value.check(value::labelValueErrors);
    } else if (operator.requireNonEmpty()) {
      operator.requireOneOf(List.of("Equal", "Exists"));
    }
    ValidatedField effect = toleration.field("effect");
    if (!effect.isEmpty()) {
      effect.requireOneOf(ResourceSliceRules.effects(effect.features().version()));
    }
  }

  private static void checkConstraint(ValidatedField constraint, DeviceRequestNames names) {
    checkReferences(constraint.field("requests"), names);
    ValidatedField match = constraint.field("matchAttribute");
    ValidatedField distinct = constraint.field("distinctAttribute");
    if (match.isPresent()) {
      DeviceNameRules.checkFullyQualified(match);
    } else if (distinct.isPresent()) {
      DeviceNameRules.checkFullyQualified(distinct);
    } else if (!constraint.isEnabled(FeatureGate.DRA_CONSUMABLE_CAPACITY)) {
      match.reportRequired();
    } else {
      constraint.reportRequired(
          "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but multiple"
              + " fields are set"); // Upstream's message, though none is set.
    }
  }

  /// Validates configuration for a driver.
  static void checkConfiguration(ValidatedField configuration) {
    ValidatedField opaque = configuration.field("opaque");
    if (!opaque.requirePresent()) {
      return;
    }
    CsiDriverNameRules.check(opaque.field("driver"));
    checkRawExtension(opaque.field("parameters"), MAX_PARAMETER_BYTES);
  }

  /// Validates a field that may hold any object (`RawExtension`).
  static void checkRawExtension(ValidatedField part, int maxBytes) {
    if (!part.isPresent() || part.value().orElseThrow() instanceof NullValue) {
      part.reportRequired();
    } else if (JsonWriter.write(part.value().orElseThrow()).length > maxBytes) {
      part.reportTooLong(maxBytes);
    } else if (!(part.value().orElseThrow() instanceof ObjectValue)) {
      part.reportInvalid("must be a valid JSON object", "\"<value omitted>\"");
    }
  }
}
