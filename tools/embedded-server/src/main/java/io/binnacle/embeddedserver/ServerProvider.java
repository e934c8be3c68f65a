package io.binnacle.embeddedserver;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.Manifest;
import io.binnacle.process.JarLocation;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// Starts control planes for the program that has this class on its class path, or in a class
/// loader of its own. Control planes with the same flags share a [ControlPlaneTemplate].
public final class ServerProvider implements ControlPlaneProvider {
  /// More different flags than this in one process are rare, and only cost time.
  private static final int MAX_TEMPLATES = 16;

  private final Map<List<String>, ControlPlaneTemplate> templates =
      Collections.synchronizedMap(new LruMap<>(MAX_TEMPLATES));

  @Override
  public EmbeddedControlPlane start(List<String> arguments) {
    List<String> flags = List.copyOf(arguments);
    return SeparateThread.call(() -> start(flags, JarLocation.folder()));
  }

  private EmbeddedServer start(List<String> flags, Path jarFolder)
      throws SpiException, InterruptedException {
    SharedHeap.ofProcess().requireRoom(0);
    if (flags.contains(PLUGIN_CONTROLLERS)) {
      return EmbeddedServer.start(EmbeddedSettings.of(flags, jarFolder, MemoryDirectory.create()));
    }
    ControlPlaneTemplate known = templates.get(flags);
    Configuration configuration =
        known == null ? EmbeddedSettings.parse(flags) : known.configuration();
    EmbeddedSettings.applyLogLevel(configuration);
    if (EmbeddedSettings.dependsOnFiles(flags, configuration, jarFolder)) {
      return EmbeddedServer.start(
          EmbeddedSettings.of(configuration, jarFolder, MemoryDirectory.create()));
    }
    return templates
        .computeIfAbsent(flags, _ -> new ControlPlaneTemplate(configuration, jarFolder))
        .start();
  }

  @Override
  public List<Manifest> readManifests(String path) {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      return ManifestDocuments.readFiles(path);
    }
  }
}
