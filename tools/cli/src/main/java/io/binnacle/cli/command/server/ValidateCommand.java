package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.cluster.FormatFlag;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.validate.Exclusions;
import io.binnacle.validate.ManifestValidation;
import io.binnacle.validate.ValidationInput;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// Checks manifests against a temporary server for each selected Kubernetes version.
public final class ValidateCommand {
  private static final String PATH = "PATH";
  private static final String FROM = "--from";
  private static final String NAMESPACE = "--namespace";
  private static final String SKIP_KIND = "--skip-kind";
  private static final String SKIP_FILE = "--skip-file";
  private static final String ALLOW_INCOMPLETE = "--allow-incomplete";

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.oneOrMore(PATH, "File, directory or kustomization; - for standard input."),
          Parameter.repeatable(FROM, "OLD", "Installed manifests, to check an upgrade."),
          Parameter.flag(NAMESPACE, "NAME", "Namespace of objects that specify none.", "default")
              .withShortName("-n"),
          Parameter.repeatable(SKIP_KIND, "KIND", "Leave out a kind, as KIND or KIND.GROUP."),
          Parameter.repeatable(SKIP_FILE, "GLOB", "Leave out paths that end like this."),
          Parameter.toggle(
              ALLOW_INCOMPLETE, "Exit with 0 instead of 3 if an object cannot be checked."),
          FormatFlag.PARAMETER);

  public static final List<Setting<?>> SETTINGS =
      Stream.concat(KubernetesSettings.ALL.stream(), ManifestDryRun.KEPT.stream()).toList();

  private ValidateCommand() {}

  public static int run(CommandCall call) throws SpiException, InterruptedException {
    Arguments arguments = call.arguments();
    Configuration configuration = call.configuration();
    boolean isJson = FormatFlag.isJson(arguments);
    checkUsage(call);
    Exclusions exclusions = exclusions(arguments);
    ValidationInput input = read(PATH, arguments.words(PATH), exclusions);
    ValidationInput installed = read(FROM, arguments.list(FROM), exclusions);
    ValidationResult result =
        new ValidationResult(input.objects().size(), arguments.isTrue(ALLOW_INCOMPLETE));
    try (PluginRegistry plugins = call.loadPlugins()) {
      for (KubernetesRelease release : KubernetesSettings.releases(configuration)) {
        KubernetesApi kubernetes =
            BuiltInApis.of(
                KubernetesSettings.of(configuration, Optional.of(release))
                    .resolve(release, call::warn));
        try (ValidationServer server =
            ManifestDryRun.startForValidation(configuration, kubernetes, plugins)) {
          ManifestValidation.Options options =
              new ManifestValidation.Options(
                  arguments.get(NAMESPACE),
                  configuration.isSet(Setting.SERVICE_CLUSTER_IP_RANGE),
                  EnabledExtensions.of(configuration)
                      .isEnabled(ExtensionPoint.ADMISSION, "resource-quota"));
          result.add(release.toString(), ManifestValidation.run(server, installed, input, options));
        }
      }
    }
    if (isJson) {
      FormatFlag.printJson(result.toJson(), call.out());
    } else {
      result.toLines().forEach(call::print);
    }
    if (result.exitStatus() == ExitStatus.UNCHECKED) {
      call.warn(
          "not every object could be checked; supply what is missing, leave objects out with %s or %s, or add %s"
              .formatted(SKIP_KIND, SKIP_FILE, ALLOW_INCOMPLETE));
    }
    return result.exitStatus();
  }

  private static Exclusions exclusions(Arguments arguments) throws ConfigurationException {
    try {
      return new Exclusions(arguments.list(SKIP_KIND), arguments.list(SKIP_FILE));
    } catch (PatternSyntaxException e) {
      throw new ConfigurationException(
          SKIP_FILE, "\"" + e.getPattern() + "\" is not a glob: " + e.getDescription());
    }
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

  private static ValidationInput read(String argument, List<String> words, Exclusions exclusions)
      throws SpiException {
    List<Path> paths = new ArrayList<>();
    for (String word : words) {
      if (word.isEmpty()) {
        throw new ConfigurationException(argument, "must not be empty");
      }
      paths.add(Arguments.parsePath(argument, word));
    }
    return ValidationInput.read(argument, paths, exclusions, System.in);
  }
}
