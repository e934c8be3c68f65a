package io.binnacle.embeddedserver.envtest.flags;

import io.binnacle.embeddedserver.envtest.flags.KnownFlags.KnownFlag;
import io.binnacle.files.PathParser;
import io.binnacle.settings.KebabCase;
import io.binnacle.settings.Setting;
import io.binnacle.settings.Topic;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.settings.upstream.FlagType;
import io.binnacle.spi.SpiException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates the flags of kube-apiserver into those of `binnacle dev`. Confined to one thread.
public final class ApiServerFlags {
  /// The default values of kube-apiserver's flags that differ from Binnacle's.
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "service-cluster-ip-range",
          "10.0.0.0/24",
          "authorization-mode",
          "AlwaysAllow",
          "kubelet-insecure-tls",
          "true");

  /// The settings whose environment variables are ignored: they are meant for other servers of the
  /// user.
  private static final Set<Setting<?>> IGNORED_VARIABLES =
      Set.of(
          Setting.DATA_DIR,
          Setting.STORE,
          Setting.EPHEMERAL,
          Setting.REAL_NODES,
          Setting.BACKUP_DIR,
          Setting.KUBECONFIG,
          Setting.CONTEXT,
          Setting.SECURE_PORT);

  private static final Set<Topic> IGNORED_TOPICS =
      Set.of(Topic.REAL_NODES, Topic.ETCD_STORE, Topic.ETCD);

  /// The settings that name a file.
  private static final Set<String> FILES =
      Stream.concat(
              Stream.of("config", "service-account-key-file"),
              Setting.values().stream()
                  .filter(setting -> setting.kind() == Setting.Kind.PATH)
                  .map(setting -> setting.flag().substring(2)))
          .collect(Collectors.toUnmodifiableSet());

  private static final Pattern ADMISSION_LIST =
      Pattern.compile("--(enable|disable)-admission-plugins=");

  private final ParsedFlags flags;
  private final Map<String, String> variables;
  private final Path workingDirectory;
  private final List<String> arguments = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<KubernetesFlags.Unsupported> unsupported = new ArrayList<>();

  private ApiServerFlags(ParsedFlags flags, Map<String, String> variables, Path workingDirectory) {
    this.workingDirectory = workingDirectory;
    this.flags = flags;
    this.variables = variables;
  }

  /// @param arguments flags of `binnacle dev`
  /// @param warnings a line for each flag, gate or API that has no effect
  /// @param etcd the first address of `--etcd-servers`
  public record Translation(List<String> arguments, List<String> warnings, URI etcd) {
    public Translation {
      arguments = List.copyOf(arguments);
      warnings = List.copyOf(warnings);
    }
  }

  /// @param variables the environment variables; those of Binnacle take precedence over
  ///   kube-apiserver's defaults
  /// @param workingDirectory the absolute directory to which paths in the flags are relative
  /// @throws SpiException with kube-apiserver's words when a flag is unknown or has a wrong value
  public static Translation translate(
      ParsedFlags flags, Map<String, String> variables, Path workingDirectory) throws SpiException {
    return new ApiServerFlags(flags, variables, workingDirectory).translate();
  }

  private Translation translate() throws SpiException {
    if (flags.valuesOf("etcd-servers").isEmpty()) {
      throw SpiException.misconfigured("--etcd-servers must be specified");
    }
    flags.values().forEach(this::translate);
    DEFAULTS.forEach(this::addDefault);
    addVariables();
    addServingCertificate();
    addLogLevel();
    addEndpointReconciler();
    addAdmissionDefaults();
    Optional<Path> configFile =
        flags
            .lastValueOf("config")
            .filter(name -> !name.isEmpty())
            .map(this::absolute)
            .map(PathParser::parse);
    try {
      arguments.addAll(
          KubernetesFlags.translate(
              flags, variables, configFile, workingDirectory, unsupported, warnings::add));
    } catch (SpiException e) {
      throw withOptOut(e, configFile);
    }
    flags
        .lastValueOf("audit-webhook-batch-initial-backoff")
        .ifPresent(pause -> add("audit-webhook-initial-backoff", pause));
    for (String claims : flags.valuesOf("oidc-required-claim")) {
      for (String claim : claims.split(",", -1)) {
        add("oidc-required-claim", claim);
      }
    }
    return new Translation(
        arguments, warnings, etcdUrl(flags.valuesOf("etcd-servers").getFirst().split(",", -1)[0]));
  }

  /// Names the opt-out if it would let the server start.
  private SpiException withOptOut(SpiException failure, Optional<Path> configFile) {
    Map<String, String> lenient = new HashMap<>(variables);
    lenient.put(Setting.UNSUPPORTED_FEATURES.variable(), KubernetesSettings.WARN);
    try {
      KubernetesFlags.translate(flags, lenient, configFile, workingDirectory, unsupported, _ -> {});
    } catch (SpiException stillFails) {
      return failure;
    }
    return SpiException.misconfigured(
        failure.getMessage()
            + "; to test without it, pass --unsupported-features warn to binnacle envtest, or set "
            + Setting.UNSUPPORTED_FEATURES.variable()
            + "=warn");
  }

  private static URI etcdUrl(String text) throws SpiException {
    try {
      URI url = new URI(text.contains("://") ? text : "http://" + text);
      if (url.getHost() != null && url.getPort() > 0) {
        return url;
      }
    } catch (URISyntaxException e) {
      // Reported below.
    }
    throw SpiException.misconfigured("--etcd-servers: \"" + text + "\" is not http://HOST:PORT");
  }

  private void translate(KnownFlag flag, List<String> values) {
    if (flag.isSetting()) {
      for (String value : values) {
        add(
            flag.name(),
            flag.type() == FlagType.BOOL ? Boolean.toString(FlagType.isTrue(value)) : value);
      }
      return;
    }
    // Flags such as --watch-cache-sizes add up when they are repeated.
    List<String> given =
        flag.type() == FlagType.BOOL
            ? List.of(Boolean.toString(FlagType.isTrue(values.getLast())))
            : values;
    if (!flag.isRead() && !flag.isFixedTo(given.getLast())) {
      for (String value : given.stream().distinct().toList()) {
        Optional<String> reason = flag.whyUnsupported().filter(_ -> !value.isEmpty());
        if (reason.isPresent()) {
          unsupported.add(new KubernetesFlags.Unsupported("--" + flag.name(), value, reason.get()));
        } else {
          warnings.add("--" + flag.name() + "=" + value + " has no effect here");
        }
      }
    }
  }

  /// Adds a flag unless its value is empty, which for kube-apiserver means that the flag is not
  /// given.
  private void add(String name, String value) {
    if (!value.isEmpty()) {
      arguments.add("--" + name + "=" + withAbsolutePaths(name, value));
    }
  }

  private String withAbsolutePaths(String name, String value) {
    if (!name.equals("tls-sni-cert-key")) {
      return FILES.contains(name) ? absolute(value) : value;
    }
    // CERTIFICATE,KEY[:NAMES]
    String files = value.split(":", 2)[0];
    return Stream.of(files.split(",", -1))
            .map(file -> file.isBlank() ? file : absolute(file.strip()))
            .collect(Collectors.joining(","))
        + value.substring(files.length());
  }

  /// Makes a path absolute, since the server may run in another working directory.
  private String absolute(String path) {
    // The audit log has a name for standard output.
    return path.startsWith("~") || path.equals("-")
        ? path
        : workingDirectory.resolve(path).toString();
  }

  /// Adds the settings from the environment variables, which the server does not see.
  private void addVariables() {
    for (Setting<?> setting : Setting.values()) {
      String value = variables.get(setting.variable());
      String name = setting.flag().substring(2);
      boolean isPassedOn =
          !IGNORED_VARIABLES.contains(setting)
              && !IGNORED_TOPICS.contains(setting.topic())
              && !KubernetesSettings.ALL.contains(setting);
      if (value != null && !isGiven(name) && isPassedOn) {
        add(name, value);
      }
    }
  }

  private void addDefault(String name, String value) {
    boolean isInConfigFile = name.equals("authorization-mode") && isGiven("authorization-config");
    String variable = "BINNACLE_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    if (!isGiven(name) && !isInConfigFile && !variables.containsKey(variable)) {
      add(name, value);
    }
  }

  private boolean isGiven(String name) {
    return flags.lastValueOf(name).filter(value -> !value.isEmpty()).isPresent();
  }

  private void addEndpointReconciler() {
    String type = flags.lastValueOf("endpoint-reconciler-type").orElse("");
    if (type.equals("master-count")) {
      unsupported.add(
          new KubernetesFlags.Unsupported(
              "--endpoint-reconciler-type", type, "Binnacle has only the types lease and none"));
    } else {
      add("endpoint-reconciler-type", type);
    }
  }

  /// In kube-apiserver, these plugins depend neither on controllers nor on authorizers.
  private void addAdmissionDefaults() {
    // A flag would override the lists in the file.
    if (isGiven("config")) {
      return;
    }
    if (!isListed("ServiceAccount")) {
      add("enable-admission-plugins", "ServiceAccount");
    }
    if (!isListed("NodeRestriction")) {
      add("disable-admission-plugins", "NodeRestriction");
    }
  }

  private boolean isListed(String admissionPlugin) {
    return arguments.stream()
        .filter(argument -> ADMISSION_LIST.matcher(argument).lookingAt())
        .flatMap(argument -> Stream.of(argument.split("[=,]", -1)))
        .anyMatch(name -> KebabCase.of(name.strip()).equals(KebabCase.of(admissionPlugin)));
  }

  /// Takes the certificate from `--cert-dir`, as kube-apiserver does when no other is given.
  private void addServingCertificate() {
    Optional<String> folder = flags.lastValueOf("cert-dir");
    if (folder.isEmpty() || isGiven("tls-cert-file")) {
      return;
    }
    Path certificate = workingDirectory.resolve(folder.get()).resolve("apiserver.crt");
    Path key = certificate.resolveSibling("apiserver.key");
    if (Files.exists(certificate) && Files.exists(key)) {
      add("tls-cert-file", certificate.toString());
      add("tls-private-key-file", key.toString());
    }
  }

  /// Translates the verbosity of klog, whose levels up to 3 are meant for operators. Without `-v`,
  /// only warnings and errors are logged.
  private void addLogLevel() {
    if (isGiven("log-level") || variables.containsKey(Setting.LOG_LEVEL.variable())) {
      return;
    }
    int level = flags.lastValueOf("v").map(Integer::parseInt).orElse(0);
    add("log-level", level >= 8 ? "trace" : level >= 4 ? "debug" : level > 0 ? "info" : "warn");
  }
}
