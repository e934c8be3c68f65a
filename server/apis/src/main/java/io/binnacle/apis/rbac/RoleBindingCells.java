package io.binnacle.apis.rbac;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Collectors;

/// Prints the table cells of RoleBindings and ClusterRoleBindings.
final class RoleBindingCells {

  private RoleBindingCells() {}

  static List<Value> roleBinding(PrintedObject o) {
    return row(
        o.name(),
        o.text("roleRef", "kind") + "/" + o.text("roleRef", "name"),
        o.age(),
        subjects(o, "User"),
        subjects(o, "Group"),
        subjects(o, "ServiceAccount"));
  }

  private static String subjects(PrintedObject o, String kind) {
    return o.children("subjects").stream()
        .filter(subject -> subject.text("kind").orElse("").equals(kind))
        .map(
            subject ->
                (kind.equals("ServiceAccount") ? subject.text("namespace").orElse("") + "/" : "")
                    + subject.text("name").orElse(""))
        .collect(Collectors.joining(", "));
  }
}
