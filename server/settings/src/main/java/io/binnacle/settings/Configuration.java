package io.binnacle.settings;

import io.binnacle.files.PathParser;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.options.CertificateOptions.KeyPairPaths;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The effective value of every setting, and the sections of extensions. Immutable.
public final class Configuration {
  /// The defaults that `--real-nodes` replaces.
  private static final Map<Setting<?>, String> REAL_NODE_DEFAULTS =
      Map.of(
          Setting.BIND_ADDRESS, "0.0.0.0",
          Setting.AUTHENTICATION.bootstrapTokenAuth, "true",
          Setting.KUBELETS.preferredAddressTypes, "InternalIP,ExternalIP,Hostname");

  private final Map<Setting<?>, SettingValue> values;
  private final Optional<ConfigurationFile> file;

  private Configuration(Map<Setting<?>, SettingValue> values, Optional<ConfigurationFile> file) {
    this.values = values;
    this.file = file;
  }

  /// Merges the sources: flags take precedence over environment variables, environment variables
  /// over the file, and the file over defaults.
  ///
  /// @param flags the values of flags
  /// @param environment the process environment
  /// @param file the configuration file, if there is one
  /// @throws ConfigurationException naming the flag, variable or key with an invalid value
  public static Configuration of(
      Map<Setting<?>, String> flags,
      Map<String, String> environment,
      Optional<ConfigurationFile> file)
      throws ConfigurationException {
    Map<Setting<?>, SettingValue> values = new TreeMap<>();
    boolean hasRealNodes =
        effectiveValue(Setting.REAL_NODES, flags, environment, file).text().equals("true");
    for (Setting<?> setting : Setting.values()) {
      SettingValue value = effectiveValue(setting, flags, environment, file);
      if (hasRealNodes && value.isDefault()) {
        String text = REAL_NODE_DEFAULTS.getOrDefault(setting, value.text());
        value = new SettingValue(text, SettingValue.DEFAULT);
      }
      values.put(setting, SettingValidator.validate(setting, value));
    }
    Configuration configuration = new Configuration(values, file);
    if (configuration.isSet(Setting.ETCD_STORE.servers) && !configuration.isSet(Setting.STORE)) {
      values.put(Setting.STORE, new SettingValue(EtcdStoreSettings.STORE, SettingValue.DEFAULT));
    }
    return configuration.withOwnServer();
  }

  /// Adds the settings that this machine's item of `--servers` implies. Its item is found by the
  /// machine's name and addresses, which may appear late in a boot.
  public Configuration withOwnServer() {
    if (!isSet(Setting.SERVERS)) {
      return this;
    }
    Map<Setting<?>, SettingValue> all = new TreeMap<>(values);
    ServerList.defaults(this)
        .forEach(
            (setting, text) -> {
              if (!isSet(setting)) {
                all.put(setting, new SettingValue(text, sourceOf(Setting.SERVERS)));
              }
            });
    return new Configuration(all, file);
  }

  /// Returns this configuration as if a flag had set a valid value.
  public Configuration withFlag(Setting<?> setting, String text) {
    Map<Setting<?>, SettingValue> all = new TreeMap<>(values);
    all.put(setting, new SettingValue(text, setting.flag()));
    return new Configuration(all, file);
  }

  private static SettingValue effectiveValue(
      Setting<?> setting,
      Map<Setting<?>, String> flags,
      Map<String, String> environment,
      Optional<ConfigurationFile> file)
      throws ConfigurationException {
    String flag = flags.get(setting);
    if (flag != null) {
      return new SettingValue(flag, setting.flag());
    }
    String variable = environment.get(setting.variable());
    // Kubernetes sets BINNACLE_ETCD_PORT=tcp://... in every container for a Service binnacle-etcd.
    if (variable != null && !(setting.kind() == Setting.Kind.PORT && variable.contains("://"))) {
      return new SettingValue(variable, setting.variable());
    }
    if (file.isPresent()) {
      Optional<SettingValue> written = file.get().value(setting);
      if (written.isPresent()) {
        return written.get();
      }
    }
    return new SettingValue(setting.defaultValue(), SettingValue.DEFAULT);
  }

  public SettingValue value(Setting<?> setting) {
    SettingValue value = values.get(setting);
    if (value == null) {
      throw new IllegalStateException(setting + " has no value");
    }
    return value;
  }

  /// Whether a flag, a variable or the file sets a value that is not empty. Empty text counts as
  /// unset, because a file made by `config print` has it for every setting without a value.
  public boolean isSet(Setting<?> setting) {
    return !value(setting).isDefault() && !text(setting).isEmpty();
  }

  /// Whether the command line has the setting, even with an empty value.
  public boolean isFlag(Setting<?> setting) {
    return value(setting).origin().equals(setting.flag());
  }

  /// Whether a setting is set to something other than its usual default. A file made by `config
  /// print` sets every setting, so [#isSet] does not show that the user chose the value.
  public boolean isChanged(Setting<?> setting) {
    return isSet(setting) && !text(setting).equals(setting.defaultValue());
  }

  /// Whether a setting [#isChanged], or a flag or variable sets it to its default. This is for a
  /// command that has another default, which a file made by `config print` must not replace.
  public boolean isChosen(Setting<?> setting) {
    boolean isVariable = value(setting).origin().equals(setting.variable());
    return isChanged(setting) || (isSet(setting) && (isFlag(setting) || isVariable));
  }

  public String text(Setting<?> setting) {
    return value(setting).text();
  }

  /// Returns the value of a setting that has one. [#number], [#list] and the like skip these
  /// checks, for settings that have none.
  ///
  /// @throws ConfigurationException if it is not among the setting's choices or in its range, or if
  ///   a setting that it requires is missing
  public <T> T get(Setting<T> setting) throws ConfigurationException {
    T value = parse(setting);
    for (SettingType.Rule<T> rule : setting.type().rules()) {
      if (!rule.isValid().test(value, this)) {
        throw error(setting, rule.message().replace("{}", text(setting)));
      }
    }
    return value;
  }

  /// Like [#get], for a setting that may have no value.
  public <T> Optional<T> find(Setting<T> setting) throws ConfigurationException {
    return text(setting).isEmpty() ? Optional.empty() : Optional.of(get(setting));
  }

  private <T> T parse(Setting<T> setting) {
    return setting.type().parse(text(setting));
  }

  public boolean isTrue(Setting<Boolean> setting) {
    return parse(setting);
  }

  public int number(Setting<Integer> setting) {
    return parse(setting);
  }

  public Duration duration(Setting<Duration> setting) {
    return parse(setting);
  }

  /// Returns the value for a key in the section of an extension.
  public Value sectionValue(Setting<?> setting) {
    return switch (parse(setting)) {
      case List<?> items ->
          new ListValue(items.stream().<Value>map(item -> Value.of(item.toString())).toList());
      case Boolean flag -> Value.of(flag.booleanValue());
      case Long number -> Value.of(number.longValue());
      default -> Value.of(text(setting));
    };
  }

  public Path dataDirectory() {
    return parse(Setting.DATA_DIR);
  }

  /// The path, when one is set. A path from the file is relative to the working directory, like
  /// that of a flag; `~/` is expanded already.
  public Optional<Path> path(Setting<Path> setting) {
    return text(setting).isEmpty() ? Optional.empty() : Optional.of(parse(setting));
  }

  public List<String> list(Setting<List<String>> setting) {
    return parse(setting);
  }

  /// Returns the plugins' names in a list that may have Kubernetes' names.
  public List<String> pluginNames(Setting<List<String>> setting) {
    return list(setting).stream().map(KebabCase::of).toList();
  }

  /// Returns the files of a certificate and its key, which must be configured together.
  Optional<KeyPairPaths> keyPair(Setting<Path> certificateSetting, Setting<Path> keySetting)
      throws ConfigurationException {
    Optional<Path> certificate = path(certificateSetting);
    Optional<Path> key = path(keySetting);
    if (certificate.isPresent() != key.isPresent()) {
      throw error(
          certificate.isPresent() ? keySetting : certificateSetting,
          "a certificate and its key must be specified together");
    }
    return certificate.map(file -> new KeyPairPaths(file, key.orElseThrow()));
  }

  /// Returns the files that a setting lists.
  ///
  /// @throws ConfigurationException when no file can have such a name
  public List<Path> paths(Setting<List<String>> setting) throws ConfigurationException {
    List<Path> paths = new ArrayList<>();
    for (String path : list(setting)) {
      paths.add(parsePath(setting, path));
    }
    return paths;
  }

  /// Returns a path that is a part of a setting's value.
  ///
  /// @throws ConfigurationException when no file can have that name
  public Path parsePath(Setting<?> setting, String path) throws ConfigurationException {
    try {
      return PathParser.parse(path);
    } catch (IllegalArgumentException e) {
      throw error(setting, String.valueOf(e.getMessage()));
    }
  }

  /// The source of a setting's value, for messages: a flag, a variable or a key of the file; for a
  /// default value, the flag.
  public String sourceOf(Setting<?> setting) {
    SettingValue value = value(setting);
    return value.isDefault() ? setting.flag() : value.origin();
  }

  /// Returns an error that names the source of a setting.
  public ConfigurationException error(Setting<?> setting, String why) {
    return new ConfigurationException(sourceOf(setting), why);
  }

  /// Throws for the first of the settings that [#isChanged].
  public void rejectChanged(List<Setting<?>> settings, String why) throws ConfigurationException {
    for (Setting<?> setting : settings) {
      if (isChanged(setting)) {
        throw error(setting, why);
      }
    }
  }

  /// Returns an extension that a setting selects, with its section.
  public ExtensionChoice choice(ExtensionPoint<?> point, String name, Setting<?> chosenBy) {
    Optional<ObjectValue> section = section(point, name);
    String key = point.key() + "." + name;
    String path = section.isPresent() ? fileName() + ": " + key : key;
    ExtensionChoice choice =
        new ExtensionChoice(name, section.orElse(ObjectValue.empty()), path, sourceOf(chosenBy));
    return point.equals(ExtensionPoint.STORAGE)
        ? Setting.ETCD_STORE.configure(this, choice)
        : choice;
  }

  /// The section of an extension, if the file has one.
  public Optional<ObjectValue> section(ExtensionPoint<?> point, String name) {
    return sections(point).object(name);
  }

  /// The sections of an extension point by name.
  public ObjectValue sections(ExtensionPoint<?> point) {
    return file.map(found -> found.sections(point)).orElse(ObjectValue.empty());
  }

  /// The sections of all extension points, as a configuration file without settings has them.
  public ObjectValue allSections() {
    ObjectValue.Builder all = ObjectValue.builder();
    for (ExtensionPoint<?> point : ExtensionPoint.WITH_SECTION) {
      if (!sections(point).isEmpty()) {
        all.put(point.key(), sections(point));
      }
    }
    return all.build();
  }

  /// The name of the configuration file; empty without one.
  public String fileName() {
    return file.map(ConfigurationFile::name).orElse("");
  }
}
