package io.binnacle.cli.explore;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.run.RunOptions;
import io.binnacle.cli.testrun.TestRuns;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.Manifest;
import io.binnacle.explore.FaultSelection;
import io.binnacle.explore.state.IgnoredFields;
import io.binnacle.explore.trial.Scenario;
import io.binnacle.explore.trial.ScenarioStep;
import io.binnacle.explore.trial.TrialFault;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.manifests.ManifestException;
import io.binnacle.manifests.ManifestText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The arguments of `binnacle explore`.
///
/// @param container the container whose place the operator takes
/// @param parallel empty for the default, which depends on the network
/// @param isStrict whether an incomplete result fails
/// @param keep the directory for the cluster of a replay
public record ExploreOptions(
    Scenario scenario,
    List<String> command,
    Optional<RunOptions> container,
    FaultSelection faults,
    Network network,
    OptionalInt parallel,
    Duration budget,
    boolean isStrict,
    Optional<TrialFault> replay,
    Optional<Path> keep,
    Optional<Path> junit,
    Optional<Path> json) {
  private static final int MAX_PARALLEL = 32;
  private static final Pattern SHARD = Pattern.compile("([1-9]\\d{0,3})/([1-9]\\d{0,3})");
  private static final String FAULT_TYPES =
      Stream.of(TrialFault.Type.values())
          .map(TrialFault.Type::word)
          .collect(Collectors.joining(","));

  /// The values of `--network`.
  enum Network {
    /// Like [#OWN], but like [#HOST] if the system or the scenario does not allow that.
    AUTO,
    OWN,
    HOST
  }

  /// The flags on which a fault's result depends, and which its replay therefore needs.
  static final List<Parameter> OF_SCENARIO =
      Stream.of(
              List.of(
                  Parameter.repeatable(
                      "--step", "FILE...", "Manifest to apply, delete:FILE, or run:SCRIPT."),
                  Parameter.flag(
                      "--as",
                      "KIND/NAME",
                      "Run the operator in place of this workload's container.")),
              RunOptions.OF_CONTAINER,
              List.of(
                  Parameter.repeatable(
                      "--ignore", "KIND[:FIELD]", "Objects or a field to leave out."),
                  Parameter.flag("--network", "auto|own|host", "Network of each operator.", "auto"),
                  Parameter.flag("--settle", "DURATION", "Quiet time that ends a step.", "3s"),
                  Parameter.flag("--recovery", "DURATION", "Time to wait for a retry.", "70s"),
                  Parameter.flag("--step-timeout", "DURATION", "Time limit of a step.", "1m")))
          .flatMap(List::stream)
          .toList();

  public static final List<Parameter> PARAMETERS =
      Stream.concat(
              OF_SCENARIO.stream(),
              Stream.of(
                  Parameter.flag("--faults", "TYPES", "Faults to try.", FAULT_TYPES),
                  Parameter.flag("--shard", "I/N", "Try only part I of N of the faults."),
                  Parameter.flag("--parallel", "N", "Operators to run at once."),
                  Parameter.flag("--budget", "DURATION", "Time limit of the command.", "15m"),
                  Parameter.flag(
                      "--strict", "", "Exit with 3 if the result is incomplete.", "true"),
                  Parameter.flag("--junit", "FILE", "Write the results as JUnit XML."),
                  Parameter.flag("--json", "FILE", "Write the results as JSON."),
                  Parameter.flag("--replay", "FAULT", "Try only this fault of a report."),
                  Parameter.flag("--keep", "DIR", "Save the cluster at the end of a replay."),
                  TestRuns.COMMAND))
          .toList();

  static ExploreOptions of(Arguments arguments, ControlPlaneProvider provider)
      throws ConfigurationException {
    Scenario scenario =
        new Scenario(
            steps(arguments, provider),
            ignored(arguments),
            duration(arguments, "--settle"),
            duration(arguments, "--recovery"),
            duration(arguments, "--step-timeout"));
    requireWith(arguments, "--keep", "--replay");
    for (Parameter flag : RunOptions.OF_CONTAINER) {
      requireWith(arguments, flag.name(), "--as");
    }
    return new ExploreOptions(
        scenario,
        arguments.words(TestRuns.COMMAND.name()),
        arguments.isGiven("--as")
            ? Optional.of(RunOptions.ofContainer(arguments.get("--as"), arguments))
            : Optional.empty(),
        faults(arguments),
        network(arguments),
        parallel(arguments),
        duration(arguments, "--budget"),
        arguments.isTrue("--strict"),
        replay(arguments, scenario),
        path(arguments, "--keep"),
        path(arguments, "--junit"),
        path(arguments, "--json"));
  }

  private static List<ScenarioStep> steps(Arguments arguments, ControlPlaneProvider provider)
      throws ConfigurationException {
    List<ScenarioStep> steps = new ArrayList<>();
    for (String step : arguments.list("--step")) {
      Path file = Arguments.parsePath("--step", step.replaceFirst("^(delete|run):", ""));
      if (step.startsWith("run:")) {
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
          throw new ConfigurationException("--step", file + " is not an executable file");
        }
        steps.add(new ScenarioStep.Script(file));
      } else if (step.startsWith("delete:")) {
        steps.add(new ScenarioStep.Delete(file, manifests(file, provider)));
      } else {
        steps.add(new ScenarioStep.Apply(file, manifests(file, provider)));
      }
    }
    if (steps.isEmpty()) {
      throw new ConfigurationException(
          "--step", "is required; specify a manifest to which the operator reacts");
    }
    return steps;
  }

  /// Parses them too, so that a mistake shows before anything runs.
  private static List<Manifest> manifests(Path file, ControlPlaneProvider provider)
      throws ConfigurationException {
    try {
      List<Manifest> manifests = provider.readManifests(file.toString());
      int objects = 0;
      for (Manifest manifest : manifests) {
        objects += new ManifestText(manifest.source(), manifest.text()).parse(_ -> {}).size();
      }
      if (objects == 0) {
        throw new ConfigurationException("--step", file + " has no objects");
      }
      return manifests;
    } catch (ControlPlaneException | ManifestException e) {
      throw new ConfigurationException("--step", String.valueOf(e.getMessage()));
    }
  }

  private static IgnoredFields ignored(Arguments arguments) throws ConfigurationException {
    for (String rule : arguments.list("--ignore")) {
      if (!IgnoredFields.isRule(rule)) {
        throw invalid("--ignore", rule, "KIND or KIND:FIELD, such as Website:status.checks");
      }
    }
    return new IgnoredFields(arguments.list("--ignore"));
  }

  private static FaultSelection faults(Arguments arguments) throws ConfigurationException {
    Set<TrialFault.Type> types = EnumSet.noneOf(TrialFault.Type.class);
    for (String word : arguments.get("--faults").split(",", -1)) {
      types.add(
          TrialFault.Type.parse(word)
              .orElseThrow(() -> invalid("--faults", word, "one of " + FAULT_TYPES)));
    }
    String text = arguments.isGiven("--shard") ? arguments.get("--shard") : "1/1";
    Matcher shard = SHARD.matcher(text);
    if (!shard.matches() || Integer.parseInt(shard.group(1)) > Integer.parseInt(shard.group(2))) {
      throw invalid("--shard", text, "I/N with I from 1 to N, such as 2/4");
    }
    return new FaultSelection(
        types, Integer.parseInt(shard.group(1)), Integer.parseInt(shard.group(2)));
  }

  private static Network network(Arguments arguments) throws ConfigurationException {
    String text = arguments.get("--network");
    return Stream.of(Network.values())
        .filter(network -> network.name().toLowerCase(Locale.ROOT).equals(text))
        .findFirst()
        .orElseThrow(() -> invalid("--network", text, "auto, own or host"));
  }

  private static OptionalInt parallel(Arguments arguments) throws ConfigurationException {
    if (!arguments.isGiven("--parallel")) {
      return OptionalInt.empty();
    }
    String text = arguments.get("--parallel");
    if (!text.matches("[1-9]\\d?") || Integer.parseInt(text) > MAX_PARALLEL) {
      throw invalid("--parallel", text, "a number from 1 to " + MAX_PARALLEL);
    }
    return OptionalInt.of(Integer.parseInt(text));
  }

  private static Optional<TrialFault> replay(Arguments arguments, Scenario scenario)
      throws ConfigurationException {
    String text = arguments.get("--replay");
    Optional<TrialFault> fault = TrialFault.parse(text, scenario.lastStep());
    if (fault.isEmpty() && arguments.isGiven("--replay")) {
      throw invalid("--replay", text, "a fault of these steps; copy it from a report");
    }
    return fault;
  }

  private static Duration duration(Arguments arguments, String flag) throws ConfigurationException {
    return arguments.duration(flag, time -> time.isPositive() && time.toDays() < 365, "30s");
  }

  private static Optional<Path> path(Arguments arguments, String flag)
      throws ConfigurationException {
    return arguments.isGiven(flag) ? Optional.of(arguments.path(flag)) : Optional.empty();
  }

  private static void requireWith(Arguments arguments, String flag, String needed)
      throws ConfigurationException {
    if (arguments.isGiven(flag) && !arguments.isGiven(needed)) {
      throw new ConfigurationException(flag, "needs " + needed);
    }
  }

  private static ConfigurationException invalid(String flag, String value, String expected) {
    return new ConfigurationException(flag, "\"" + value + "\" is not " + expected);
  }
}
