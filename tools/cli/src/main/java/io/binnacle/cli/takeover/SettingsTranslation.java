package io.binnacle.cli.takeover;

import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.cli.takeover.ImportedSettings.Remark;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.options.AdvertisedAddress;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.settings.Setting;
import io.binnacle.settings.upstream.FlagType;
import io.binnacle.settings.upstream.GivenFlag;
import io.binnacle.settings.upstream.Program;
import io.binnacle.settings.upstream.UpstreamFlag;
import io.binnacle.settings.upstream.UpstreamFlag.Answer;
import io.binnacle.settings.upstream.UpstreamFlags;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.ImportedPki;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates the flags of the old programs, and the defaults in which they differ from Binnacle.
/// Confined to one thread.
public final class SettingsTranslation {
  private static final String NODE_IPAM = "node-ipam-controller";
  private static final String SIGNER = "certificatesigningrequest-signing-controller";

  /// The import itself has taken care of these.
  private static final Pattern OF_OLD_STORE =
      Pattern.compile("etcd-(servers|cafile|certfile|keyfile|prefix)");

  private final OldControlPlane old;
  private final OldFiles files;
  private final Optional<ImportedPki> pki;
  private final Map<Setting<?>, List<String>> settings = new TreeMap<>();
  private final List<Remark> unsupported = new ArrayList<>();
  private final List<Remark> dropped = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private ObjectValue sections = ObjectValue.empty();

  private SettingsTranslation(OldControlPlane old, OldFiles files, Optional<ImportedPki> pki) {
    this.old = old;
    this.files = files;
    this.pki = pki;
  }

  /// @param own the settings of the command `import`, which take precedence
  /// @throws SpiException if nothing tells how requests are authorized
  public static ImportedSettings translate(
      OldControlPlane old, OldFiles files, Optional<ImportedPki> pki, Map<Setting<?>, String> own)
      throws SpiException {
    return new SettingsTranslation(old, files, pki).translate(own);
  }

  private ImportedSettings translate(Map<Setting<?>, String> own) throws SpiException {
    notes.addAll(old.notes());
    for (Program name : Program.values()) {
      old.find(name).ifPresent(this::addProgram);
    }
    addApiServerDefaults();
    addControllerDefaults();
    own.forEach(
        (setting, value) ->
            settings.put(setting, setting.isRepeatable() ? setting.split(value) : List.of(value)));
    settings.values().removeIf(List::isEmpty);
    requireAuthorization();
    decideAnonymousAccess();
    ObjectValue.Builder content = ObjectValue.builder();
    settings.forEach((setting, values) -> content.put(setting.key(), valueOf(setting, values)));
    if (!sections.isEmpty()) {
      content.put(ExtensionPoint.CONTROLLERS.key(), sections);
    }
    return new ImportedSettings(content.build(), unsupported, dropped, notes);
  }

  private void addProgram(OldProgram program) {
    for (GivenFlag given : program.flags()) {
      Optional<UpstreamFlag> flag = UpstreamFlags.find(program.program(), given.name());
      if (flag.isEmpty()) {
        unsupported.add(new Remark(program.program(), given, "no supported version has this flag"));
      } else if (isEffective(program, given, flag.get()) && !flag.get().accepts(given.value())) {
        add(program, given, flag.get());
      }
    }
    new TreeMap<>(program.variables())
        .forEach((name, value) -> addVariable(program.program(), name, value));
  }

  /// Of a flag that is no list, only the last value counts.
  private static boolean isEffective(OldProgram program, GivenFlag given, UpstreamFlag flag) {
    return flag.type().isList() || program.valueOf(given.name()).equals(Optional.of(given.value()));
  }

  private void add(OldProgram program, GivenFlag given, UpstreamFlag flag) {
    Function<String, Remark> because = reason -> new Remark(program.program(), given, reason);
    switch (flag.answer()) {
      case Answer.Unneeded(String reason) -> dropped.add(because.apply(reason));
      case Answer.Unsupported(String reason) -> unsupported.add(because.apply(reason));
      case Answer _ when OF_OLD_STORE.matcher(given.name()).matches() ->
          dropped.add(because.apply("the data moves to Binnacle's store"));
      case Answer _
          when pki.filter(keys -> new ImportedKeys(files, keys).replace(program, given))
              .isPresent() ->
          dropped.add(
              because.apply(
                  "the data directory has the imported keys, and the server renews its"
                      + " certificates"));
      case Answer.InSetting(String key) ->
          addSetting(program, settingOf(key), flag.type(), given.value());
      case Answer.InSections(List<String> controllers) ->
          controllers.forEach(
              controller ->
                  put(controller, given.name(), sectionValue(program, given, flag.type())));
    }
  }

  private static Setting<?> settingOf(String key) {
    return Setting.values().stream()
        .filter(setting -> setting.key().equals(key))
        .findFirst()
        .orElseThrow();
  }

  private void addSetting(OldProgram program, Setting<?> setting, FlagType type, String value) {
    if (setting == Setting.KUBERNETES_VERSION) {
      return; // The store records it.
    }
    List<String> values =
        switch (type) {
          case BOOL -> List.of(Boolean.toString(FlagType.isTrue(value)));
          case NAMED_CERTIFICATE ->
              List.of(
                  Stream.of(value.split(",", 2))
                      .map(part -> locateBeforeNames(program, part))
                      .collect(Collectors.joining(",")));
          case STRING_SLICE, INT32_SLICE, MAP, MULTIMAP -> Setting.Kind.LIST.split(value);
          default ->
              List.of(
                  namesFile(setting) && !value.equals("-") ? files.locate(program, value) : value);
        };
    for (String item : values) {
      if (setting != Setting.FEATURE_GATES || isFirstOfGate(program, item)) {
        list(setting).add(item);
      }
    }
  }

  /// Returns the paths of files in the value of a flag.
  static List<String> pathsIn(GivenFlag flag) {
    if (flag.name().equals("tls-sni-cert-key")) {
      return List.of(flag.value().split(":", 2)[0].split(",", 2));
    }
    boolean isFile =
        isFileKey(flag.name())
            || Setting.values().stream()
                .anyMatch(setting -> setting.key().equals(flag.name()) && namesFile(setting));
    return isFile ? List.of(flag.value()) : List.of();
  }

  private static boolean isFileKey(String name) {
    return name.matches("config|.*-file");
  }

  private static boolean namesFile(Setting<?> setting) {
    return setting.kind() == Setting.Kind.PATH
        || setting == Setting.SERVICE_ACCOUNTS.keyFile
        || setting == Setting.SERVICE_ACCOUNTS.signingEndpoint;
  }

  private String locateBeforeNames(OldProgram program, String part) {
    String file = part.split(":", 2)[0];
    return files.locate(program, file) + part.substring(file.length());
  }

  /// The programs share their gates here, and kube-apiserver's come first.
  private boolean isFirstOfGate(OldProgram program, String gate) {
    String prefix = gate.replaceFirst("=.*", "=");
    if (program.program() == Program.API_SERVER) {
      list(Setting.FEATURE_GATES).removeIf(item -> item.startsWith(prefix));
      return true;
    }
    Optional<String> earlier =
        list(Setting.FEATURE_GATES).stream().filter(item -> item.startsWith(prefix)).findFirst();
    if (earlier.isPresent() && !earlier.get().equalsIgnoreCase(gate)) {
      unsupported.add(
          new Remark(
              program.program(),
              new GivenFlag("feature-gates", gate),
              "all parts of Binnacle share their feature gates, and another program has a different"
                  + " value"));
    }
    return earlier.isEmpty();
  }

  private Value sectionValue(OldProgram program, GivenFlag given, FlagType type) {
    return switch (type) {
      case BOOL -> Value.of(FlagType.isTrue(given.value()));
      case INT, INT64 -> Value.of(Long.parseLong(given.value()));
      case FLOAT32, FLOAT64 -> new NumberValue.FloatNumber(Double.parseDouble(given.value()));
      default ->
          Value.of(isFileKey(given.name()) ? files.locate(program, given.value()) : given.value());
    };
  }

  private void addVariable(Program program, String name, String value) {
    if (program == Program.CONTROLLER_MANAGER && name.equals("TZ")) {
      put("cronjob-controller", "default-time-zone", Value.of(value));
    } else if (name.matches("(?i)(https?|no)_proxy|SSL_CERT_(FILE|DIR)")) {
      notes.add(program + " has the environment variable " + name + "; set it for the server too");
    }
  }

  private void addApiServerDefaults() {
    OldProgram server = old.apiServer();
    if (server.valueOf("allow-privileged").isEmpty()) {
      add(
          server,
          new GivenFlag("allow-privileged", "false"),
          UpstreamFlags.find("allow-privileged").orElseThrow());
    }
    addDefault(Setting.NAME, "server-1");
    addDefault(Setting.BIND_ADDRESS, "0.0.0.0");
    addDefault(Setting.SERVICE_CLUSTER_IP_RANGE, "10.0.0.0/24");
    if (!settings.containsKey(Setting.KUBELETS.certificateAuthority)) {
      addDefault(Setting.KUBELETS.insecureTls, "true");
    }
    list(Setting.ADVERTISE_ADDRESS).removeIf(AdvertisedAddress::isWildcard);
    IpFamily family = IpFamily.ofFirstRange(list(Setting.SERVICE_CLUSTER_IP_RANGE).getFirst());
    addDefault(
        Setting.ADVERTISE_ADDRESS,
        AdvertisedAddress.of(list(Setting.BIND_ADDRESS).getLast(), "", family).host());
    if (!list(Setting.ADMISSION.enable).contains("NodeRestriction")) {
      list(Setting.ADMISSION.disable).add("NodeRestriction");
    }
    if (!settings.containsKey(Setting.TLS.certFile)) {
      pki.ifPresent(keys -> list(Setting.TLS_SAN).addAll(keys.servingNames()));
    }
  }

  private void requireAuthorization() throws SpiException {
    if (!settings.containsKey(Setting.AUTHORIZATION.mode)
        && !settings.containsKey(Setting.AUTHORIZATION.configFile)) {
      throw SpiException.misconfigured(
          old.source()
              + ": kube-apiserver has neither --authorization-mode nor --authorization-config, so"
              + " it allows every request, or flags are missing here; pass --authorization-mode to"
              + " the import, such as Node,RBAC or AlwaysAllow");
    }
  }

  /// kube-apiserver accepts anonymous requests by default, but a flag can also be missing from a
  /// copy of its command line.
  private void decideAnonymousAccess() {
    Setting<Boolean> anonymous = Setting.AUTHENTICATION.anonymousAuth;
    if (!old.isExact() && !settings.containsKey(anonymous) && !configuresAnonymousAccess()) {
      addDefault(anonymous, "false");
      notes.add(
          "%s has no --anonymous-auth, so it is false; pass --anonymous-auth=true to the import if you use kubeadm join, or health checks without credentials"
              .formatted(old.source()));
    }
  }

  /// The flag cannot be combined with that section. [SettingsCheck] reports an unusable file.
  private boolean configuresAnonymousAccess() {
    List<String> file = settings.getOrDefault(Setting.AUTHENTICATION.configFile, List.of());
    try {
      return !file.isEmpty()
          && ObjectFile.read(Path.of(file.getLast())).object("anonymous").isPresent();
    } catch (SpiException | InvalidPathException unusable) {
      return false;
    }
  }

  private void addControllerDefaults() {
    addDefault(Setting.CONTROLLERS, "*");
    List<String> selected = list(Setting.CONTROLLERS);
    boolean hasDefaults = selected.contains("*");
    // kube-controller-manager has it only with a cloud provider.
    selected.removeIf(name -> name.matches("service|service-lb-controller"));
    boolean allocates =
        sections.at(NODE_IPAM, "allocate-node-cidrs").equals(Optional.of(Value.of(true)));
    if (allocates
        && hasDefaults
        && !selected.contains("-nodeipam")
        && !selected.contains("-" + NODE_IPAM)) {
      selected.add(NODE_IPAM);
    }
    boolean lacksKey =
        old.find(Program.CONTROLLER_MANAGER)
            .filter(
                manager ->
                    manager.flags().stream()
                        .noneMatch(
                            flag ->
                                flag.name().matches("cluster-signing.*-key-file")
                                    && !flag.value().isEmpty()))
            .isPresent();
    if (lacksKey && pki.isPresent() && hasDefaults) {
      selected.add("-" + SIGNER);
      notes.add(
          "kube-controller-manager has no CA key, so the server signs no certificates of nodes"
              + " either");
    }
  }

  private List<String> list(Setting<?> setting) {
    return settings.computeIfAbsent(setting, _ -> new ArrayList<>());
  }

  private void addDefault(Setting<?> setting, String value) {
    if (list(setting).isEmpty()) {
      list(setting).add(value);
    }
  }

  private void put(String controller, String key, Value value) {
    sections = sections.withAt(value, controller, key);
  }

  private static Value valueOf(Setting<?> setting, List<String> values) {
    if (setting.isRepeatable()) {
      return new ListValue(values.stream().distinct().<Value>map(Value::of).toList());
    }
    String text = values.getLast();
    if (setting.kind() == Setting.Kind.BOOLEAN) {
      return Value.of(Boolean.parseBoolean(text));
    }
    return text.matches("0|[1-9]\\d{0,17}") ? Value.of(Long.parseLong(text)) : Value.of(text);
  }
}
