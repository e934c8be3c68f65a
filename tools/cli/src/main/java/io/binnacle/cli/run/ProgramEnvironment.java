package io.binnacle.cli.run;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.cli.testrun.ClientVariables;
import io.binnacle.files.PathParser;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Adapts the variables and arguments of a container to a program on this machine.
final class ProgramEnvironment {
  private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

  private static final Pattern SELECTS_CODE =
      Pattern.compile(
          JarResource.text(ProgramEnvironment.class, "dropped-variables.txt")
              .lines()
              .filter(line -> !line.isEmpty() && !line.startsWith("#"))
              .collect(Collectors.joining("|")),
          Pattern.CASE_INSENSITIVE);

  /// An absolute path that is a whole value, the value of a flag, or an item of a list.
  private static final Pattern PATH =
      Pattern.compile("(?<=^|[=,:\\s]|file://)/[^/=,:\\s][^=,:\\s]*");

  private final VolumeDirectory volumes;
  private final Set<String> mounted;
  private final NoticePrinter notices;

  /// @param mounted the mount points at which the program sees its volumes
  ProgramEnvironment(VolumeDirectory volumes, Set<String> mounted, NoticePrinter notices) {
    this.volumes = volumes;
    this.mounted = mounted;
    this.notices = notices;
  }

  VolumeDirectory volumes() {
    return volumes;
  }

  NoticePrinter notices() {
    return notices;
  }

  /// Adds the container's variables to those of the user.
  void addVariables(Map<String, String> ofContainer, Map<String, String> variables) {
    List<String> dropped = new ArrayList<>();
    ofContainer.forEach(
        (name, value) -> {
          if (selectsCode(name, value) || value.contains("\0")) {
            dropped.add(name);
          } else {
            variables.put(name, withLocalPaths(value));
          }
        });
    if (!dropped.isEmpty()) {
      notices.print(
          "these variables of the container could change which code runs, and are ignored: "
              + String.join(", ", dropped));
    }
    variables.put("BINNACLE_VOLUMES", volumes.root().toString());
    // controller-runtime looks for its certificate below the temporary directory.
    if (unmounted().stream().anyMatch(mountPoint -> mountPoint.startsWith("/tmp/"))) {
      variables.put("TMPDIR", volumes.resolve("/tmp").toString());
    }
  }

  /// `ENV` is a script for a shell, but more often a word such as `production`.
  private static boolean selectsCode(String name, String value) {
    return SELECTS_CODE.matcher(name).matches()
        || (name.equals("ENV") && !value.matches("[-\\w]*"));
  }

  /// Returns the absolute paths in the variables that select code.
  static List<Path> codePaths(Map<String, String> variables) {
    return variables.entrySet().stream()
        .filter(variable -> selectsCode(variable.getKey(), variable.getValue()))
        .flatMap(variable -> PATH.matcher(variable.getValue()).results())
        .flatMap(path -> PathParser.literal(path.group()).stream())
        .toList();
  }

  /// Points clients at the server, also those that use only the in-cluster configuration.
  void selectCluster(URI server, Path kubeconfig, Map<String, String> variables) {
    ClientVariables.selectCluster(variables, kubeconfig);
    ClientVariables.bypassProxy(variables);
    if (mounted.contains(SERVICE_ACCOUNT)) {
      HostAndPort address = HostAndPort.ofHttpsUrl(server.toString()).orElseThrow();
      variables.put("KUBERNETES_SERVICE_HOST", address.host());
      variables.put("KUBERNETES_SERVICE_PORT", Integer.toString(address.port()));
    } else if (lacksInClusterConfiguration()) {
      notices.print(
          "in-cluster configuration is not available: the program must use KUBECONFIG, and needs an"
              + " explicit namespace for leader election");
    } else {
      notices.print(
          "the container mounts no ServiceAccount token, so in a cluster it would lack the access"
              + " that KUBECONFIG gives it here");
    }
  }

  /// Whether the container has a token and a namespace file that the program does not see.
  boolean lacksInClusterConfiguration() {
    return unmounted().contains(SERVICE_ACCOUNT);
  }

  List<String> unmounted() {
    return volumes.mountPoints().stream().filter(each -> !mounted.contains(each)).sorted().toList();
  }

  /// Replaces the paths in volumes that are not mounted with those in the private directory.
  String withLocalPaths(String text) {
    return PATH.matcher(text)
        .replaceAll(
            path ->
                Matcher.quoteReplacement(
                    isUnmounted(path.group()) ? volumes.root() + path.group() : path.group()));
  }

  private boolean isUnmounted(String path) {
    return volumes.mountPoints().stream()
        .filter(each -> (path + "/").startsWith(each + "/"))
        .max(Comparator.comparingInt(String::length))
        .filter(innermost -> !mounted.contains(innermost))
        .isPresent();
  }
}
