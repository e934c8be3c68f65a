package io.binnacle.apis.admissionregistration;

import static io.binnacle.apimachinery.table.PrintedObject.UNSET;
import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.selector.GoLabelSelector;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Prints the table cells that the mutating and validating kinds share.
final class AdmissionCells {
  private AdmissionCells() {}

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
      parameter = GoLabelSelector.format(o.child("spec", "paramRef", "selector"));
    }
    return row(o.name(), o.text("spec", "policyName"), parameter, o.age());
  }
}
