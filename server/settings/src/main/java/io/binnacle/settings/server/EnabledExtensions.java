package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.EtcdStoreSettings;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The extensions that the configuration enables, with their sections.
///
/// @param storage the store
/// @param authenticators in the order in which they are called
/// @param authorizers in the order in which they are called
/// @param admission the enabled admission plugins
/// @param disabledAdmission the admission plugins that the configuration disables
/// @param admissionWarnings about the parts of the admission file that have no effect
/// @param auditSinks the sinks that get audit events
public record EnabledExtensions(
    ExtensionChoice storage,
    List<ExtensionChoice> authenticators,
    List<ExtensionChoice> authorizers,
    List<ExtensionChoice> admission,
    List<ExtensionChoice> disabledAdmission,
    List<String> admissionWarnings,
    List<ExtensionChoice> auditSinks) {
  private static final Logger LOG = LoggerFactory.getLogger(EnabledExtensions.class);

  public static final String MEMORY = "memory";

  /// The stores that are empty if the data directory is.
  public static final Set<String> LOCAL_STORES = Set.of(Setting.STORE.defaultValue(), "h2", MEMORY);

  public static EnabledExtensions of(Configuration configuration) throws ConfigurationException {
    return of(configuration, configuration.text(Setting.STORE));
  }

  /// @param defaultStore the store when the configuration names none
  public static EnabledExtensions of(Configuration configuration, String defaultStore)
      throws ConfigurationException {
    List<String> admission =
        Setting.ADMISSION.enabledNames(
            configuration, ControllerSettings.createsServiceAccounts(configuration));
    AdmissionControlFile file = AdmissionControlFile.of(configuration, admission);
    List<ExtensionChoice> disabled = new ArrayList<>();
    for (String name : Setting.ADMISSION.disabledNames(configuration)) {
      disabled.add(
          configuration.choice(
              ExtensionPoint.ADMISSION,
              name,
              configuration.pluginNames(Setting.ADMISSION.disable).contains(name)
                  ? Setting.ADMISSION.disable
                  : Setting.ADMISSION.enable));
    }
    ExtensionChoice storage = storage(configuration, defaultStore);
    Setting.ETCD_STORE.check(configuration, storage);
    return new EnabledExtensions(
        storage,
        Setting.AUTHENTICATION.read(configuration),
        Setting.AUTHORIZATION.choices(configuration),
        admission(configuration, admission, file),
        disabled,
        file.warnings(),
        Setting.AUDIT.sinks(configuration));
  }

  public EnabledExtensions withStorage(ExtensionChoice other) {
    return new EnabledExtensions(
        other,
        authenticators,
        authorizers,
        admission,
        disabledAdmission,
        admissionWarnings,
        auditSinks);
  }

  /// Adds the admission plugins that run wherever their jars are installed.
  public EnabledExtensions withDefaultsOf(PluginRegistry plugins, Configuration configuration) {
    List<ExtensionChoice> all = new ArrayList<>(admission);
    for (LoadedPlugin plugin : plugins.plugins()) {
      for (LoadedPlugin.ProvidedExtension extension : plugin.extensions()) {
        String name = extension.name();
        if (extension.factory() instanceof AdmissionFactory<?> factory
            && factory.isOnByDefault()
            && Stream.concat(all.stream(), disabledAdmission.stream())
                .noneMatch(choice -> choice.name().equals(name))) {
          all.add(configuration.choice(ExtensionPoint.ADMISSION, name, Setting.PLUGINS_DIR));
        }
      }
    }
    return new EnabledExtensions(
        storage,
        authenticators,
        authorizers,
        all,
        disabledAdmission,
        admissionWarnings,
        auditSinks);
  }

  /// Checks that every enabled extension exists and its section is valid, and that the disabled
  /// plugins exist: their names may be misspelt.
  public void check(PluginRegistry plugins) throws SpiException {
    plugins.check(ExtensionPoint.STORAGE, storage);
    for (ExtensionChoice choice : authenticators) {
      plugins.check(ExtensionPoint.AUTHENTICATION, choice);
    }
    for (ExtensionChoice choice : authorizers) {
      plugins.check(ExtensionPoint.AUTHORIZATION, choice);
    }
    for (ExtensionChoice choice : admission) {
      plugins.check(ExtensionPoint.ADMISSION, choice);
    }
    admissionWarnings.forEach(
        warning ->
            LOG.atWarn()
                .addKeyValue("problem", warning)
                .log("ignoring a part of the admission configuration"));
    for (ExtensionChoice choice : disabledAdmission) {
      if (!plugins.names(ExtensionPoint.ADMISSION).contains(choice.name())) {
        plugins.check(ExtensionPoint.ADMISSION, choice);
      }
    }
    for (ExtensionChoice choice : auditSinks) {
      plugins.check(ExtensionPoint.AUDIT, choice);
    }
  }

  /// Whether an extension is enabled.
  public boolean isEnabled(ExtensionPoint<?> point, String name) {
    Map<ExtensionPoint<?>, List<ExtensionChoice>> choices =
        Map.of(
            ExtensionPoint.STORAGE, List.of(storage),
            ExtensionPoint.AUTHENTICATION, authenticators,
            ExtensionPoint.AUTHORIZATION, authorizers,
            ExtensionPoint.ADMISSION, admission,
            ExtensionPoint.AUDIT, auditSinks);
    return choices.getOrDefault(point, List.of()).stream()
        .anyMatch(choice -> choice.name().equals(name));
  }

  /// The store that the configuration names, or the default one.
  public static ExtensionChoice storage(Configuration configuration, String defaultStore) {
    String durable =
        configuration.isSet(Setting.ETCD_STORE.servers) ? EtcdStoreSettings.STORE : defaultStore;
    String storeIfUnset = configuration.isTrue(Setting.EPHEMERAL) ? MEMORY : durable;
    String name =
        configuration.isSet(Setting.STORE) ? configuration.text(Setting.STORE) : storeIfUnset;
    return configuration.choice(ExtensionPoint.STORAGE, name, Setting.STORE);
  }

  private static List<ExtensionChoice> admission(
      Configuration configuration, List<String> names, AdmissionControlFile file)
      throws ConfigurationException {
    List<ExtensionChoice> choices = new ArrayList<>();
    for (String name : names) {
      ExtensionChoice choice =
          configuration.choice(ExtensionPoint.ADMISSION, name, Setting.ADMISSION.enable);
      choices.add(Setting.ADMISSION.configure(configuration, file.configure(choice)));
    }
    return choices;
  }

  /// Checks the sections of extensions that are not enabled, so that a misspelled name is noticed,
  /// and rejects those that would leave the cluster less protected than their author expects.
  /// [#check] checks the others.
  public static void checkSections(Configuration configuration, PluginRegistry plugins)
      throws SpiException {
    plugins.checkPlugins();
    for (ExtensionPoint<?> point : ExtensionPoint.ALL) {
      ObjectValue sections = configuration.sections(point);
      for (String name : sections.names()) {
        String path = configuration.fileName() + ": " + point.key() + "." + name;
        ObjectValue section = sections.object(name).orElse(ObjectValue.empty());
        if (point.equals(ExtensionPoint.CONTROLLERS) && configuration.isTrue(Setting.REAL_NODES)) {
          // The flag sets keys that these controllers require.
          ObjectValue derived = RealNodeSettings.sectionOf(configuration, name);
          section = ObjectValue.builder().putAll(derived).putAll(section).build();
        }
        ExtensionChoice choice = new ExtensionChoice(name, section, path, path);
        EnabledExtensions enabled = of(configuration).withDefaultsOf(plugins, configuration);
        if (!enabled.isEnabled(point, name)) {
          plugins.check(point, choice);
          Optional<String> remedy = enabled.remedyForUnused(configuration, point, name);
          if (remedy.isPresent()) {
            throw new ConfigurationException(path, "has no effect; " + remedy.get());
          }
        }
      }
    }
  }

  /// Returns empty if the section of an extension that is not enabled is harmless.
  private Optional<String> remedyForUnused(
      Configuration configuration, ExtensionPoint<?> point, String name) throws SpiException {
    String add = "add \"%s\" to %s, or remove the section";
    if (point.equals(ExtensionPoint.AUTHORIZATION)) {
      return Optional.of(
          configuration.isSet(Setting.AUTHORIZATION.configFile)
              ? "authorization-config defines all authorizers, so remove the section"
              : add.formatted(name, Setting.AUTHORIZATION.mode.key()));
    }
    if (point.equals(ExtensionPoint.ADMISSION)
        && disabledAdmission.stream().noneMatch(choice -> choice.name().equals(name))) {
      return Optional.of(add.formatted(name, Setting.ADMISSION.enable.key()));
    }
    if (point.equals(ExtensionPoint.AUDIT)) {
      return Optional.of(add.formatted(name, Setting.AUDIT.sinkNames.key()));
    }
    // An existing cluster needs a second section to migrate.
    if (point.equals(ExtensionPoint.STORAGE)
        && !configuration.isSet(Setting.STORE)
        && storage.name().equals(Setting.STORE.defaultValue())
        && !OfflineStore.exists(configuration.dataDirectory())) {
      return Optional.of("set store to \"%s\", or to \"%s\"".formatted(name, storage.name()));
    }
    return Optional.empty();
  }
}
