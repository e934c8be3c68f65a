package io.binnacle.kernel.plugin;

import io.binnacle.kernel.plugin.LoadedPlugin.ProvidedExtension;
import io.binnacle.kernel.plugin.PluginRegistry.Extension;
import io.binnacle.spi.ExtensionDefinition;
import io.binnacle.spi.NoConfig;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiVersion;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Loads the built-in plugins and those in the plugin folder into a new [PluginRegistry]. Confined
/// to one thread.
final class PluginLoader {
  private final ClassLoader serverLoader;
  private final List<LoadedPlugin> plugins = new ArrayList<>();
  private final List<Extension> extensions = new ArrayList<>();
  private final List<PluginProblem> problems = new ArrayList<>();
  private final List<PluginClassLoader> loaders = new ArrayList<>();
  private final Map<String, Path> dropInNames = new LinkedHashMap<>();

  PluginLoader(ClassLoader serverLoader) {
    this.serverLoader = serverLoader;
  }

  PluginRegistry registry(PluginSections sections) {
    return new PluginRegistry(plugins, extensions, problems, loaders, sections, Optional.empty());
  }

  void loadBuiltIn() {
    Iterator<Plugin> providers = ServiceLoader.load(Plugin.class, serverLoader).iterator();
    while (true) {
      String name = LoadedPlugin.BUILT_IN;
      try {
        if (!providers.hasNext()) {
          return;
        }
        Plugin plugin = providers.next();
        name = nameOf(plugin);
        Package classPackage = plugin.getClass().getPackage();
        String version = classPackage == null ? null : classPackage.getImplementationVersion();
        add(
            new Origin(
                name,
                version == null ? "unknown" : version,
                LoadedPlugin.BUILT_IN,
                "",
                Optional.empty()),
            List.of(plugin));
      } catch (PluginException
          | IOException
          | ServiceConfigurationError
          | RuntimeException
          | LinkageError e) {
        problems.add(PluginProblem.warning(name, LoadedPlugin.BUILT_IN, reasonOf(e)));
      }
    }
  }

  void loadFolder(Path folder) {
    PluginScanner.ScanResult found = PluginScanner.scan(folder);
    problems.addAll(found.problems());
    for (PluginDescriptor descriptor : found.plugins()) {
      Path nameOwner = dropInNames.putIfAbsent(descriptor.name(), descriptor.source());
      if (nameOwner != null) {
        problems.add(
            problem(
                descriptor,
                "the plugin name \"" + descriptor.name() + "\" is taken by " + nameOwner));
      }
      load(descriptor);
    }
  }

  private void load(PluginDescriptor descriptor) {
    PluginClassLoader loader = null;
    try {
      loader = new PluginClassLoader(descriptor.name(), descriptor.jars(), serverLoader);
      requireLinks(descriptor, loader);
      PluginBoundary boundary = new PluginBoundary(descriptor.name(), loader);
      Origin origin =
          new Origin(
              descriptor.name(),
              descriptor.version(),
              descriptor.source().toString(),
              loader.checksum(),
              Optional.of(boundary));
      ServiceLoader<Plugin> services = ServiceLoader.load(Plugin.class, loader);
      boundary.withPluginClassLoader(
          () -> {
            List<Plugin> providers = services.stream().map(ServiceLoader.Provider::get).toList();
            if (providers.isEmpty()) {
              throw new PluginException(
                  "META-INF/services has no entry for " + Plugin.class.getName());
            }
            add(origin, providers);
            return providers;
          });
      loaders.add(loader);
    } catch (Exception | ServiceConfigurationError | LinkageError e) {
      problems.add(problem(descriptor, reasonOf(e)));
      close(loader, descriptor);
    }
  }

  private static void requireLinks(PluginDescriptor descriptor, PluginClassLoader loader)
      throws IOException, PluginException {
    if (SpiVersion.CURRENT.satisfies(descriptor.spi())) {
      return;
    }
    List<String> missing =
        LinkCheck.of(
            loader,
            ServiceLoader.load(Plugin.class, loader).stream()
                .map(ServiceLoader.Provider::type)
                .toList());
    if (!missing.isEmpty()) {
      throw new PluginException(
          "is built for SPI %s, and must be changed for SPI %s: %s"
              .formatted(descriptor.spi(), SpiVersion.CURRENT, String.join("; ", missing)));
    }
  }

  private void close(@Nullable PluginClassLoader loader, PluginDescriptor descriptor) {
    if (loader == null) {
      return;
    }
    try {
      loader.close();
    } catch (IOException e) {
      problems.add(problem(descriptor, "cannot be closed: " + e));
    }
  }

  /// The plugin that factories come from.
  private record Origin(
      String plugin,
      String version,
      String source,
      String checksum,
      Optional<PluginBoundary> boundary) {}

  /// Adds all factories of a plugin, or none when one of them fails.
  private void add(Origin origin, List<Plugin> providers) throws IOException, PluginException {

    List<ProvidedExtension> provided = new ArrayList<>();
    List<LoadedPlugin.ManifestFile> manifests = new ArrayList<>();
    for (Plugin provider : providers) {
      for (ExtensionPoint<?> point : ExtensionPoint.ALL) {
        for (ExtensionDefinition<?> factory : point.factories().apply(provider)) {

          provided.add(new ProvidedExtension(point, factory.name(), factory));
        }
      }
      for (String name : provider.manifests()) {
        manifests.add(readManifest(provider, name));
      }
    }
    LoadedPlugin plugin =
        new LoadedPlugin(
            origin.plugin(),
            origin.version(),
            origin.source(),
            checksum(origin.checksum(), manifests),
            configType(providers),
            manifests,
            provided);
    for (ProvidedExtension each : provided) {
      // Backups leave out a store's section, so that a restored server does not use the original's
      // data.
      if (each.point().equals(ExtensionPoint.STORAGE)
          && plugin.shares(each.factory().configType())) {
        throw new PluginException(
            "the store \""
                + each.name()
                + "\" needs a record of its own for its settings, not that of Plugin.configType");
      }
    }
    for (ProvidedExtension each : provided) {
      Extension extension =
          new Extension(each.point(), each.factory(), each.name(), plugin, origin.boundary());
      reportDuplicate(origin, extension);
      extensions.add(extension);
    }
    plugins.add(plugin);
  }

  /// A manifest can be in a library, or below `META-INF`, which the checksum of the jar leaves out.
  private static String checksum(String ofJar, List<LoadedPlugin.ManifestFile> manifests) {
    CRC32C sum = new CRC32C();
    sum.update(ofJar.getBytes(StandardCharsets.UTF_8));
    manifests.forEach(file -> sum.update(file.content().unsafeArray()));
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }

  private static Class<? extends Record> configType(List<Plugin> providers) throws PluginException {
    List<Class<? extends Record>> types =
        providers.stream()
            .<Class<? extends Record>>map(Plugin::configType)
            .filter(type -> type != NoConfig.class)
            .distinct()
            .toList();
    if (types.size() > 1) {
      throw new PluginException(
          "has several types of configuration, but a jar has only one: " + types);
    }
    return types.isEmpty() ? NoConfig.class : types.getFirst();
  }

  private static LoadedPlugin.ManifestFile readManifest(Plugin provider, String name)
      throws IOException, PluginException {
    try (InputStream in = provider.getClass().getResourceAsStream(name)) {
      if (in == null) {
        throw new PluginException(
            "lacks the manifest \"%s\"; without a leading slash, the file must be in the package %s"
                .formatted(name, provider.getClass().getPackageName()));
      }
      return new LoadedPlugin.ManifestFile(name, Bytes.wrap(in.readAllBytes()));
    }
  }

  private void reportDuplicate(Origin origin, Extension extension) {
    for (Extension existing : extensions) {
      if (existing.point().equals(extension.point()) && existing.name().equals(extension.name())) {
        problems.add(
            PluginProblem.warning(
                origin.plugin(),
                origin.source(),
                extension.point().title()
                    + " \""
                    + extension.name()
                    + "\" is offered by "
                    + existing.plugin().source()
                    + " too"));
        return;
      }
    }
  }

  private static PluginProblem problem(PluginDescriptor descriptor, String message) {
    return PluginProblem.notLoaded(descriptor.name(), descriptor.source(), message);
  }

  /// The name of a built-in plugin: `h2` for `H2Plugin`, `reference-store` for
  /// `ReferenceStorePlugin`.
  private static String nameOf(Plugin plugin) {
    return plugin
        .getClass()
        .getSimpleName()
        .replaceFirst("Plugin$", "")
        .replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")
        .toLowerCase(Locale.ROOT);
  }

  /// Returns the reason in one line, with the root cause, since `ServiceLoader` wraps the error for
  /// a missing class.
  private static String reasonOf(Throwable failure) {
    if (failure instanceof PluginException) {
      return String.valueOf(failure.getMessage());
    }
    Throwable root = failure.getCause();
    if (root == null) {
      return "cannot be loaded: " + failure;
    }
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return "cannot be loaded: " + failure.getMessage() + ": " + root;
  }
}
