package io.binnacle.apis.admissionregistration;

import static io.binnacle.apimachinery.table.PrintedObject.UNSET;
import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Collectors;

/// Prints the table cells that the mutating and validating kinds share.
final class AdmissionCells {
  private AdmissionCells() {}

  static List<Value> webhooks(PrintedObject o) {
    return row(o.name(), o.count("webhooks"), o.age());
  }

  static List<Value> admissionPolicy(PrintedObject o, String rules) {
    String parameter =
        o.has("spec", "paramKind")
            ? o.text("spec", "paramKind", "apiVersion") + "/" + o.text("spec", "paramKind", "kind")
            : UNSET;
    return row(o.name(), o.count("spec", rules), parameter, o.age());
  }

  static List<Value> policyBinding(PrintedObject o) {
    String name = o.text("spec", "paramRef", "name");
    String parameter = UNSET;
    if (!name.isEmpty()) {
      parameter = o.textOr("*", "spec", "paramRef", "namespace") + "/" + name;
    } else if (o.has("spec", "paramRef", "selector")) {
      parameter = goText(o.child("spec", "paramRef", "selector"));
    }
    return row(o.name(), o.text("spec", "policyName"), parameter, o.age());
  }

  /// Formats a selector with Go's `%v`, as upstream's printer does.
  private static String goText(ObjectValue selector) {
    ObjectValue labels = selector.object("matchLabels").orElse(ObjectValue.empty());
    String pairs =
        labels.names().stream()
            .sorted()
            .map(name -> name + ": " + labels.text(name).orElse("") + ",")
            .collect(Collectors.joining());
    String expressions =
        selector.objects("matchExpressions").stream()
            .map(AdmissionCells::goRequirement)
            .collect(Collectors.joining());
    return "&LabelSelector{MatchLabels:map[string]string{"
        + pairs
        + "},MatchExpressions:[]LabelSelectorRequirement{"
        + expressions
        + "},}";
  }

  private static String goRequirement(ObjectValue requirement) {
    String values =
        requirement.items("values").stream()
            .map(value -> value instanceof TextValue text ? text.text() : "")
            .collect(Collectors.joining(" "));
    return "LabelSelectorRequirement{Key:"
        + requirement.text("key").orElse("")
        + ",Operator:"
        + requirement.text("operator").orElse("")
        + ",Values:["
        + values
        + "],},";
  }
}
