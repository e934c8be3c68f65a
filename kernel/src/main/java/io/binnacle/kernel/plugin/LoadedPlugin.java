package io.binnacle.kernel.plugin;

import io.binnacle.spi.ExtensionDefinition;
import io.binnacle.spi.NoConfig;
import io.binnacle.spi.value.Bytes;
import java.util.List;

/// A plugin whose extensions can be created.
///
/// @param name its name
/// @param version its own version
/// @param source the jar or folder it came from; `built-in` for those in Binnacle's own jar
/// @param checksum tells apart two builds with one version
/// @param configType the record of the settings that its extensions share
/// @param manifests the files with the objects that it needs
/// @param extensions the extensions that it provides
public record LoadedPlugin(
    String name,
    String version,
    String source,
    String checksum,
    Class<? extends Record> configType,
    List<ManifestFile> manifests,
    List<ProvidedExtension> extensions) {

  /// The source of built-in plugins.
  public static final String BUILT_IN = "built-in";

  public LoadedPlugin {
    manifests = List.copyOf(manifests);
    extensions = List.copyOf(extensions);
  }

  public boolean isBuiltIn() {
    return source.equals(BUILT_IN);
  }

  /// Whether settings of this type are those of the plugin.
  public boolean shares(Class<?> type) {
    return type == configType && type != NoConfig.class;
  }

  /// An extension of a plugin.
  public record ProvidedExtension(
      ExtensionPoint<?> point, String name, ExtensionDefinition<?> factory) {}

  /// A file in the plugin's jar.
  public record ManifestFile(String name, Bytes content) {}
}
