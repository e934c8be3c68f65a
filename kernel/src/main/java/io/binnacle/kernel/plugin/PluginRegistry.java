package io.binnacle.kernel.plugin;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.kernel.plugin.LoadedPlugin.ProvidedExtension;
import io.binnacle.spi.ExtensionDefinition;
import io.binnacle.spi.ExtensionFactory;
import io.binnacle.spi.NoConfig;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ConfigurationReport;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageEngineFactory;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// All plugins: those in the server's own jar and those in the plugin folder.
///
/// A plugin that cannot be loaded is listed in [#problems]. If two extensions have the same name, a
/// built-in one is preferred; two from the folder are an error when that name is selected.
/// Immutable, thread-safe.
public final class PluginRegistry implements AutoCloseable {
  private final List<LoadedPlugin> plugins;
  private final List<Extension> extensions;
  private final List<PluginProblem> problems;
  private final List<PluginClassLoader> loaders;
  private final PluginSections sections;
  private final Optional<EngineWrapper<?>> engines;

  PluginRegistry(
      List<LoadedPlugin> plugins,
      List<Extension> extensions,
      List<PluginProblem> problems,
      List<PluginClassLoader> loaders,
      PluginSections sections,
      Optional<EngineWrapper<?>> engines) {
    this.plugins = List.copyOf(plugins);
    this.extensions = List.copyOf(extensions);
    this.problems = List.copyOf(problems);
    this.loaders = List.copyOf(loaders);
    this.sections = sections;
    this.engines = engines;
  }

  /// An extension's factory.
  ///
  /// @param boundary wraps the plugin's objects; empty for built-in plugins
  record Extension(
      ExtensionPoint<?> point,
      ExtensionDefinition<?> factory,
      String name,
      LoadedPlugin plugin,
      Optional<PluginBoundary> boundary) {}

  /// Finds and loads all plugins.
  ///
  /// @param serverLoader the class loader of the server, which has the built-in plugins
  /// @param folder the plugin folder; empty for none
  public static PluginRegistry load(
      ClassLoader serverLoader, Optional<Path> folder, PluginSections sections) {
    PluginLoader loader = new PluginLoader(serverLoader);
    loader.loadBuiltIn();
    folder.ifPresent(loader::loadFolder);
    return loader.registry(sections);
  }

  /// Returns a registry that also has a storage backend. It replaces the one of the same name.
  public PluginRegistry withStorage(StorageFactory<?> factory) {
    List<Extension> updated = new ArrayList<>(extensions);
    updated.removeIf(
        extension ->
            extension.point().equals(ExtensionPoint.STORAGE)
                && extension.name().equals(factory.name()));
    LoadedPlugin plugin =
        new LoadedPlugin(
            factory.name(),
            "unknown",
            LoadedPlugin.BUILT_IN,
            "",
            NoConfig.class,
            List.of(),
            List.of());
    updated.add(
        new Extension(ExtensionPoint.STORAGE, factory, factory.name(), plugin, Optional.empty()));
    return new PluginRegistry(plugins, updated, problems, loaders, sections, engines);
  }

  /// Returns a registry that can create the stores of plugins that provide only an engine.
  public PluginRegistry withEngines(EngineWrapper<?> wrapper) {
    return new PluginRegistry(
        plugins, extensions, problems, loaders, sections, Optional.of(wrapper));
  }

  /// Checks that a server can start with these plugins: that all in the folder are loaded, and that
  /// their sections are valid.
  public void checkPlugins() throws SpiException {
    List<String> fatal =
        problems.stream()
            .filter(PluginProblem::preventsStartup)
            .map(PluginProblem::toString)
            .toList();
    if (!fatal.isEmpty()) {
      throw new PluginException(
          "cannot load a plugin; replace it, or remove it from the directory: "
              + String.join("; ", fatal));
    }
    List<LoadedPlugin> configurable =
        plugins.stream().filter(plugin -> plugin.configType() != NoConfig.class).toList();
    List<String> names = configurable.stream().map(LoadedPlugin::name).toList();
    for (String name : sections.byPlugin().names()) {
      if (!names.contains(name)) {
        throw new ConfigurationException(
            sections.pathOf(name),
            "no installed plugin with this name has settings"
                + (names.isEmpty() ? "; remove this section" : Suggestion.of(name, names)));
      }
    }
    for (LoadedPlugin plugin : configurable) {
      sections.bind(plugin.name(), plugin.configType());
    }
  }

  /// The sections that the extensions of each plugin share.
  public PluginSections sections() {
    return sections;
  }

  /// Returns the settings of a plugin for one of its services.
  public <C extends Record> C settingsOf(LoadedPlugin plugin, Class<C> type) throws SpiException {
    if (type == NoConfig.class) {
      return type.cast(new NoConfig());
    }
    if (!plugin.shares(type)) {
      throw new PluginException(
          "a service of the plugin \"%s\" needs the settings %s; return that class from Plugin.configType"
              .formatted(plugin.name(), type.getName()));
    }
    return sections.bind(plugin.name(), type);
  }

  /// The loaded plugins: built-in ones first, then those of the folder by name.
  public List<LoadedPlugin> plugins() {
    return plugins;
  }

  /// The plugins that could not be loaded, and those whose names conflict with others.
  public List<PluginProblem> problems() {
    return problems;
  }

  /// The names of the extensions for one extension point, sorted.
  public List<String> names(ExtensionPoint<?> point) {
    TreeSet<String> names = new TreeSet<>();
    for (LoadedPlugin plugin : plugins) {
      for (ProvidedExtension extension : plugin.extensions()) {
        if (extension.point().equals(point)) {
          names.add(extension.name());
        }
      }
    }
    return List.copyOf(names);
  }

  /// Returns the factory of a selected extension, for properties that need no instance, such as the
  /// order of an admission plugin.
  ///
  /// @throws PluginException when there is no such extension, or several
  public ExtensionDefinition<?> factory(ExtensionPoint<?> point, ExtensionChoice choice)
      throws PluginException {
    return find(point, choice).factory();
  }

  /// Checks that the extension exists and that its configuration is valid, without creating it.
  public void check(ExtensionPoint<?> point, ExtensionChoice choice) throws SpiException {
    Extension extension = find(point, choice);
    ExtensionChoice own = choice;
    if (extension.factory() instanceof StorageEngineFactory) {
      engineWrapper().check(choice, extension.factory().configType());
      own = engineWrapper().forEngine(choice);
    }
    bind(extension, extension.factory().configType(), own);
  }

  /// Returns the record that has a store's keys for the retention of history, if it has any.
  public Class<? extends Record> storeSettingsType(ExtensionChoice choice) throws PluginException {
    ExtensionDefinition<?> factory = factory(ExtensionPoint.STORAGE, choice);
    return factory instanceof StorageEngineFactory
        ? engineWrapper().settingsType()
        : factory.configType();
  }

  /// Creates a selected extension other than a store from its configuration, without starting it.
  ///
  /// @param failures receives the failures of the extension, unless it is built in
  /// @throws SpiException when there is no such extension, its configuration is invalid, or its
  ///   factory fails
  public <T> T create(
      ExtensionPoint<T> point,
      ExtensionChoice choice,
      PluginContext context,
      PluginFailureLog failures)
      throws SpiException {
    Extension extension = find(point, choice);
    return create(
        point.type(),
        extension,
        choice,
        creation(extension, (ExtensionFactory<?, ?>) extension.factory(), choice, context),
        failures);
  }

  /// Does the same for a store, which also works without a server.
  public StorageBackend createStore(
      ExtensionChoice choice, StoreContext context, PluginFailureLog failures) throws SpiException {
    Extension extension = find(ExtensionPoint.STORAGE, choice);
    if (extension.factory() instanceof StorageEngineFactory<?> factory) {
      return createOnEngine(extension, factory, engineWrapper(), choice, context, failures);
    }
    return create(
        ExtensionPoint.STORAGE.type(),
        extension,
        choice,
        creation(extension, (StorageFactory<?>) extension.factory(), choice, context),
        failures);
  }

  private <C extends Record, S extends Record> StorageBackend createOnEngine(
      Extension extension,
      StorageEngineFactory<C> factory,
      EngineWrapper<S> wrapper,
      ExtensionChoice choice,
      StoreContext context,
      PluginFailureLog failures)
      throws SpiException {
    C configuration = bind(extension, factory.configType(), wrapper.forEngine(choice));
    StorageEngine engine =
        create(
            StorageEngine.class,
            extension,
            choice,
            () -> factory.create(configuration, context),
            failures);
    return wrapper.wrap(engine, wrapper.settingsIn(choice), context);
  }

  /// @throws IllegalStateException unless this registry is a result of [#withEngines]
  public EngineWrapper<?> engineWrapper() {
    return engines.orElseThrow(
        () -> new IllegalStateException("this registry has no wrapper for engines"));
  }

  /// A call of a plugin's code.
  @FunctionalInterface
  private interface Call<R> {
    R run() throws SpiException;
  }

  private <C extends Record> Call<?> creation(
      Extension extension,
      ExtensionFactory<C, ?> factory,
      ExtensionChoice choice,
      PluginContext context)
      throws SpiException {
    C configuration = bind(extension, factory.configType(), choice);
    return () -> factory.create(configuration, context);
  }

  private <C extends Record> Call<?> creation(
      Extension extension, StorageFactory<C> factory, ExtensionChoice choice, StoreContext context)
      throws SpiException {
    C configuration = bind(extension, factory.configType(), choice);
    return () -> factory.create(configuration, context);
  }

  private static <T> T create(
      Class<T> type,
      Extension extension,
      ExtensionChoice choice,
      Call<?> creation,
      PluginFailureLog failures)
      throws SpiException {
    if (extension.boundary().isEmpty()) {
      return type.cast(creation.run());
    }
    PluginFailureLog.Source source =
        new PluginFailureLog.Source(extension.plugin().name(), extension.point(), extension.name());
    Call<T> reporting =
        () -> {
          try {
            return type.cast(creation.run());
          } catch (RuntimeException defect) {
            failures.report(source, "create", defect);
            throw defect;
          }
        };
    return extension
        .boundary()
        .get()
        .wrap(
            type,
            callPlugin(extension, choice, reporting),
            (method, failure) -> failures.report(source, method, failure));
  }

  /// Returns where to report the failures of an extension that only its caller notices, such as a
  /// timeout. It takes the name of the method and the exception.
  ///
  /// @throws PluginException when there is no such extension, or several
  public BiConsumer<String, Throwable> failureReporter(
      ExtensionPoint<?> point, ExtensionChoice choice, PluginFailureLog failures)
      throws PluginException {
    Extension extension = find(point, choice);
    String plugin = extension.boundary().map(PluginBoundary::plugin).orElse(LoadedPlugin.BUILT_IN);
    PluginFailureLog.Source source = new PluginFailureLog.Source(plugin, point, extension.name());
    return (method, failure) -> {
      if (!PluginFailureLog.hasReported(failure)) {
        failures.report(source, method, failure);
      }
    };
  }

  /// Returns the plugin that provides a selected extension.
  ///
  /// @throws PluginException when there is no such extension, or several
  public LoadedPlugin pluginOf(ExtensionPoint<?> point, ExtensionChoice choice)
      throws PluginException {
    return find(point, choice).plugin();
  }

  /// Lets the factory of a controller check its configuration.
  ///
  /// @throws SpiException when the server must not start with it
  public ConfigurationReport checkController(ExtensionChoice choice, PluginContext context)
      throws SpiException {
    Extension extension = find(ExtensionPoint.CONTROLLERS, choice);
    return extension.factory() instanceof ControllerFactory<?> factory
        ? checkController(extension, factory, choice, context)
        : ConfigurationReport.EMPTY;
  }

  private <C extends Record> ConfigurationReport checkController(
      Extension extension,
      ControllerFactory<C> factory,
      ExtensionChoice choice,
      PluginContext context)
      throws SpiException {
    C configuration = bind(extension, factory.configType(), choice);
    return callPlugin(extension, choice, () -> factory.check(configuration, context));
  }

  private <C extends Record> C bind(Extension extension, Class<C> type, ExtensionChoice choice)
      throws SpiException {
    String plugin = extension.plugin().name();
    if (!extension.plugin().shares(type)) {
      return callPlugin(
          extension, choice, () -> ConfigBinder.bind(type, choice.section(), choice.path()));
    }
    if (!choice.section().isEmpty()) {
      throw new ConfigurationException(
          choice.path(),
          "has no effect; move its keys to the section "
              + ExtensionPoint.PLUGINS.key()
              + "."
              + plugin);
    }
    return callPlugin(extension, choice, () -> sections.bind(plugin, type));
  }

  private static <R> R callPlugin(Extension extension, ExtensionChoice choice, Call<R> call)
      throws SpiException {
    if (extension.boundary().isEmpty()) {
      return call.run();
    }
    try {
      return extension.boundary().get().withPluginClassLoader(call::run);
    } catch (SpiException e) {
      throw e;
    } catch (Exception | LinkageError e) {
      throw new PluginException(
          describe(extension.point(), choice)
              + " of "
              + extension.plugin().source()
              + " cannot be created: "
              + e,
          e);
    }
  }

  private Extension find(ExtensionPoint<?> point, ExtensionChoice choice) throws PluginException {
    List<Extension> found = new ArrayList<>();
    for (Extension extension : extensions) {
      if (extension.point().equals(point) && extension.name().equals(choice.name())) {
        found.add(extension);
      }
    }
    if (found.isEmpty()) {
      throw new PluginException(unknownExtensionMessage(point, choice));
    }
    // Built-in extensions come first and have no boundary.
    if (found.size() > 1 && found.getFirst().boundary().isPresent()) {
      throw new PluginException(
          describe(point, choice)
              + " is offered by "
              + String.join(
                  " and by ", found.stream().map(each -> each.plugin().source()).toList()));
    }
    return found.getFirst();
  }

  private static String describe(ExtensionPoint<?> point, ExtensionChoice choice) {
    return choice.chosenBy() + ": " + point.title() + " \"" + choice.name() + "\"";
  }

  private String unknownExtensionMessage(ExtensionPoint<?> point, ExtensionChoice choice) {
    StringBuilder message =
        new StringBuilder(choice.chosenBy())
            .append(": unknown ")
            .append(point.title())
            .append(" \"")
            .append(choice.name())
            .append("\"; known: ")
            .append(String.join(", ", names(point)));
    List<PluginProblem> problemsOfPlugin =
        problems.stream().filter(problem -> problem.plugin().equals(choice.name())).toList();
    for (PluginProblem problem : problemsOfPlugin.isEmpty() ? problems : problemsOfPlugin) {
      message.append("; not loaded: ").append(problem);
    }
    return message.toString();
  }

  /// Closes the plugins' jars. Nothing of a plugin may be called afterwards.
  @Override
  public void close() {
    for (PluginClassLoader loader : loaders) {
      try {
        loader.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
