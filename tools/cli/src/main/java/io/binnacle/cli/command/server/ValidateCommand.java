package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.validate.ManifestValidation;
import io.binnacle.validate.ValidationInput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks manifests against a temporary server for each selected Kubernetes version.
public final class ValidateCommand {
  private static final String PATH = "PATH";
  private static final String FROM = "--from";
  private static final String NAMESPACE = "--namespace";

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.oneOrMore(PATH, "File, directory or kustomization; - for standard input."),
          Parameter.repeatable(
              FROM, "OLD", "Manifests that the cluster already has, to check an upgrade."),
          Parameter.flag(NAMESPACE, "NAME", "Namespace of objects that specify none.", "default")
              .withShortName("-n"),
          FormatFlag.PARAMETER);

  public static final List<Setting<?>> SETTINGS =
      Stream.concat(KubernetesSettings.ALL.stream(), ManifestDryRun.KEPT.stream()).toList();

  private ValidateCommand() {}

  public static int run(CommandCall call) throws SpiException, InterruptedException {
    Arguments arguments = call.arguments();
    Configuration configuration = call.configuration();
    boolean isJson = FormatFlag.isJson(arguments);
    checkUsage(call);
    ValidationInput input = read(PATH, arguments.words(PATH));
    ValidationInput installed = read(FROM, arguments.list(FROM));
    ValidationResult result = new ValidationResult(input.objects().size());
    try (PluginRegistry plugins = call.loadPlugins()) {
      for (KubernetesRelease release : KubernetesSettings.releases(configuration)) {
        KubernetesApi kubernetes =
            BuiltInApis.of(
                KubernetesSettings.of(configuration, Optional.of(release))
                    .resolve(release, call::warn));
        try (ValidationServer server =
            ManifestDryRun.startForValidation(configuration, kubernetes, plugins)) {
          result.add(
              release.toString(),
              ManifestValidation.run(server, installed, input, arguments.get(NAMESPACE)));
        }
      }
    }
    if (isJson) {
      FormatFlag.printJson(result.toJson(), call.out());
    } else {
      result.toLines().forEach(call::print);
    }
    return result.isValid() ? ExitStatus.CLEAN : ExitStatus.FAILURE;
  }

  private static void checkUsage(CommandCall call) throws ConfigurationException {
    Arguments arguments = call.arguments();
    // An unset shell variable must not skip a check.
    for (String flag : List.of(FROM, NAMESPACE)) {
      if (arguments.isGiven(flag) && arguments.list(flag).isEmpty()) {
        throw new ConfigurationException(flag, "must not be empty");
      }
    }
    if (Stream.concat(arguments.words(PATH).stream(), arguments.list(FROM).stream())
            .filter(StartupManifests.STANDARD_INPUT::equals)
            .count()
        > 1) {
      throw new ConfigurationException(PATH, "standard input can be read only once");
    }
    if (call.configuration().isFlag(Setting.MANIFESTS)) {
      throw call.configuration()
          .error(Setting.MANIFESTS, "has no effect here; specify the files as arguments");
    }
  }

  private static ValidationInput read(String argument, List<String> words) throws SpiException {
    List<Path> paths = new ArrayList<>();
    for (String word : words) {
      if (word.isEmpty()) {
        throw new ConfigurationException(argument, "must not be empty");
      }
      paths.add(Arguments.parsePath(argument, word));
    }
    return ValidationInput.read(argument, paths, System.in);
  }
}
