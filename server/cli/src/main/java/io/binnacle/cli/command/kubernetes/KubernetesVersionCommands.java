package io.binnacle.cli.command.kubernetes;

import io.binnacle.apimachinery.features.GateDefinition;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.TextTable;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Lists the Kubernetes versions that this jar serves, and their feature gates.
public final class KubernetesVersionCommands {
  private KubernetesVersionCommands() {}

  public static int versions(Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    TextTable table = new TextTable();
    table.add("VERSION", "RELEASE", "DEFAULT", "LATEST");
    List<Value> items = new ArrayList<>();
    for (KubernetesRelease release : KubernetesRelease.ALL) {
      String version = release.version().majorMinor();
      String tag = release.version().tag();
      boolean isDefault = release.equals(KubernetesRelease.DEFAULT);
      boolean isLatest = release.equals(KubernetesRelease.LATEST);
      table.add(version, tag, Boolean.toString(isDefault), Boolean.toString(isLatest));
      items.add(
          ObjectValue.builder()
              .put("version", version)
              .put("release", tag)
              .put("default", Value.of(isDefault))
              .put("latest", Value.of(isLatest))
              .build());
    }
    return print(table, ObjectValue.of("versions", new ListValue(items)), arguments, environment);
  }

  /// Lists the gates as a new server with the same configuration would have them.
  public static int gates(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    KubernetesRelease release =
        KubernetesSettings.release(configuration, environment::warn)
            .orElse(KubernetesRelease.DEFAULT);
    KubernetesFeatures features =
        KubernetesSettings.of(configuration).resolve(release, environment::warn);
    TextTable table = new TextTable();
    table.add("NAME", "STAGE", "DEFAULT", "ENABLED", "LOCKED", "SUPPORT");
    List<Value> items = new ArrayList<>();
    for (GateDefinition gate : release.gates().values()) {
      boolean isEnabled = features.isEnabled(gate.name());
      String support = release.support(gate.name()).name().toLowerCase(Locale.ROOT);
      table.add(
          gate.name(),
          gate.stage().name(),
          Boolean.toString(gate.isEnabledByDefault()),
          Boolean.toString(isEnabled),
          Boolean.toString(gate.isLocked()),
          support);
      items.add(
          ObjectValue.builder()
              .put("name", gate.name())
              .put("stage", gate.stage().name())
              .put("default", Value.of(gate.isEnabledByDefault()))
              .put("enabled", Value.of(isEnabled))
              .put("locked", Value.of(gate.isLocked()))
              .put("support", support)
              .put("dependsOn", new ListValue(gate.needs().stream().<Value>map(Value::of).toList()))
              .build());
    }
    ObjectValue json =
        ObjectValue.builder()
            .put("version", release.version().majorMinor())
            .put("gates", new ListValue(items))
            .build();
    return print(table, json, arguments, environment);
  }

  private static int print(
      TextTable table, ObjectValue json, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    if (FormatFlag.isJson(arguments)) {
      FormatFlag.printJson(json, environment.out());
    } else {
      table.print(environment.out());
    }
    return ExitStatus.CLEAN;
  }
}
