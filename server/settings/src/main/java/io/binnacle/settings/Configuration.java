package io.binnacle.settings;

import io.binnacle.files.PathParser;
import io.binnacle.kernel.plugin.ConfigDuration;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The effective value of every setting, and the sections of extensions. Immutable.
public final class Configuration {
  /// The defaults that `--real-nodes` replaces.
  private static final Map<Setting, String> REAL_NODE_DEFAULTS =
      Map.of(
          Setting.BIND_ADDRESS, "0.0.0.0",
          Setting.AUTHORIZATION_MODE, "Node,RBAC",
          Setting.ENABLE_BOOTSTRAP_TOKEN_AUTH, "true",
          Setting.KUBELET_PREFERRED_ADDRESS_TYPES, "InternalIP,ExternalIP,Hostname");

  private final EnumMap<Setting, SettingValue> values;
  private final Optional<ConfigurationFile> file;

  private Configuration(EnumMap<Setting, SettingValue> values, Optional<ConfigurationFile> file) {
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
      Map<Setting, String> flags, Map<String, String> environment, Optional<ConfigurationFile> file)
      throws ConfigurationException {
    EnumMap<Setting, SettingValue> values = new EnumMap<>(Setting.class);
    boolean hasRealNodes =
        effectiveValue(Setting.REAL_NODES, flags, environment, file).text().equals("true");
    for (Setting setting : Setting.values()) {
      SettingValue value = effectiveValue(setting, flags, environment, file);
      if (hasRealNodes && value.isDefault()) {
        String text = REAL_NODE_DEFAULTS.getOrDefault(setting, value.text());
        value = new SettingValue(text, SettingValue.DEFAULT);
      }
      values.put(setting, SettingValidator.validate(setting, value));
    }
    Configuration configuration = new Configuration(values, file);
    if (configuration.isSet(Setting.ETCD_SERVERS) && !configuration.isSet(Setting.STORE)) {
      values.put(Setting.STORE, new SettingValue("etcd", SettingValue.DEFAULT));
    }
    return new Configuration(values, file);
  }

  private static SettingValue effectiveValue(
      Setting setting,
      Map<Setting, String> flags,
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

  public SettingValue value(Setting setting) {
    SettingValue value = values.get(setting);
    if (value == null) {
      throw new IllegalStateException(setting + " has no value");
    }
    return value;
  }

  /// Whether a flag, a variable or the file sets a value that is not empty. Empty text counts as
  /// unset, because a file made by `config print` has it for every setting without a value.
  public boolean isSet(Setting setting) {
    return !value(setting).isDefault() && !text(setting).isEmpty();
  }

  /// Whether the command line has the setting, even with an empty value.
  public boolean isFlag(Setting setting) {
    return value(setting).origin().equals(setting.flag());
  }

  /// Whether a setting is set to something other than its usual default. A file made by `config
  /// print` sets every setting, so [#isSet] does not show that the user chose the value.
  public boolean isChanged(Setting setting) {
    return isSet(setting) && !text(setting).equals(setting.defaultValue());
  }

  public String text(Setting setting) {
    return value(setting).text();
  }

  public boolean isTrue(Setting setting) {
    return Boolean.parseBoolean(text(setting));
  }

  public int number(Setting setting) {
    return Integer.parseInt(text(setting));
  }

  public Duration duration(Setting setting) {
    return ConfigDuration.parse(text(setting)).orElseThrow();
  }

  /// Returns a size in bytes.
  public long bytes(Setting setting) {
    return ByteCount.parse(text(setting)).orElseThrow();
  }

  /// The path, when one is set. A path from the file is relative to the working directory, like
  /// that of a flag; `~/` is expanded already.
  public Optional<Path> path(Setting setting) {
    return text(setting).isEmpty() ? Optional.empty() : Optional.of(Path.of(text(setting)));
  }

  public List<String> list(Setting setting) {
    return setting.split(text(setting));
  }

  /// Returns the files that a setting lists.
  ///
  /// @throws ConfigurationException when no file can have such a name
  public List<Path> paths(Setting setting) throws ConfigurationException {
    List<Path> paths = new ArrayList<>();
    for (String path : list(setting)) {
      paths.add(parsePath(setting, path));
    }
    return paths;
  }

  /// Returns a path that is a part of a setting's value.
  ///
  /// @throws ConfigurationException when no file can have that name
  public Path parsePath(Setting setting, String path) throws ConfigurationException {
    try {
      return PathParser.parse(path);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(sourceOf(setting), String.valueOf(e.getMessage()));
    }
  }

  /// The source of a setting's value, for messages: a flag, a variable or a key of the file; for a
  /// default value, the flag.
  public String sourceOf(Setting setting) {
    SettingValue value = value(setting);
    return value.isDefault() ? setting.flag() : value.origin();
  }

  /// The section of an extension, if the file has one.
  public Optional<ObjectValue> section(ExtensionPoint<?> point, String name) {
    return sections(point).object(name);
  }

  /// The sections of an extension point by name.
  public ObjectValue sections(ExtensionPoint<?> point) {
    return file.map(found -> found.sections(point)).orElse(ObjectValue.empty());
  }

  /// The name of the configuration file; empty without one.
  public String fileName() {
    return file.map(ConfigurationFile::name).orElse("");
  }
}
