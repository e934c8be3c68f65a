package io.binnacle.cli.settings;

import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.server.manifests.StartupManifests;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lets the Nodes of an exported cluster take the place of the default hollow node, on which
/// DaemonSets and the scheduler would start Pods that the original cluster does not have.
final class ExportedNodes {
  private static final Pattern NUMBERED = Pattern.compile("hollow-(0|[1-9]\\d{0,8})");

  private ExportedNodes() {}

  static ControllerOptions replaceDefaultNode(
      ControllerOptions controllers, StartupManifests manifests) {
    List<String> nodes = manifests.exportedNodes();
    if (nodes.isEmpty()) {
      return controllers;
    }
    // The controller deletes numbered nodes beyond its count, and a Binnacle cluster exports those.
    int count =
        nodes.stream()
            .map(NUMBERED::matcher)
            .filter(Matcher::matches)
            .mapToInt(name -> Integer.parseInt(name.group(1)) + 1)
            .max()
            .orElse(0);
    return new ControllerOptions(
        withCount(controllers.enabled(), count),
        withCount(controllers.byDefault(), count),
        controllers.admissionByDefault());
  }

  private static List<ExtensionChoice> withCount(List<ExtensionChoice> choices, int count) {
    return choices.stream()
        .map(
            choice ->
                isDefaultNode(choice)
                    ? new ExtensionChoice(
                        choice.name(),
                        choice.section().with("count", Value.of(count)),
                        choice.path(),
                        choice.chosenBy())
                    : choice)
        .toList();
  }

  /// Only the node that the user did not ask for yields to other nodes.
  private static boolean isDefaultNode(ExtensionChoice choice) {
    return choice.name().equals("hollow-nodes") && choice.section().flag("yield-to-real-nodes");
  }
}
