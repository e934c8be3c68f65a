package io.binnacle.manifests.plugin;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.files.TextFile;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.manifests.LoadStage;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestText;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// An object that a plugin needs.
///
/// @param source the extension that merges it with a stored object; empty for one from a manifest
record WantedObject(ManifestObject manifest, Optional<BootstrapObjects> source) {

  /// Reads the manifests of a plugin, in the order in which they are applied.
  static List<WantedObject> inManifestsOf(LoadedPlugin plugin) throws SpiException {
    List<ManifestObject> objects = new ArrayList<>();
    for (LoadedPlugin.ManifestFile file : plugin.manifests()) {
      String name = plugin.source() + ": " + file.name();
      objects.addAll(parse(name, TextFile.decode(name, file.content().unsafeArray())));
    }
    return objects.stream()
        .sorted(Comparator.comparing(LoadStage::of))
        .map(object -> new WantedObject(object, Optional.empty()))
        .toList();
  }

  static List<WantedObject> from(LoadedPlugin plugin, BootstrapObjects source) throws SpiException {
    List<WantedObject> wanted = new ArrayList<>();
    for (ObjectValue value : source.bootstrapObjects()) {
      for (ManifestObject object :
          parse(plugin.source() + ": BootstrapObjects", JsonWriter.text(value))) {
        wanted.add(new WantedObject(object, Optional.of(source)));
      }
    }
    return wanted;
  }

  private static List<ManifestObject> parse(String source, String text) throws SpiException {
    List<String> warnings = new ArrayList<>();
    List<ManifestObject> objects = new ManifestText(source, text).parse(warnings::add);
    if (!warnings.isEmpty()) {
      throw SpiException.misconfigured(warnings.getFirst());
    }
    for (ManifestObject object : objects) {
      if (object.name().isEmpty()) {
        throw object.error(
            "metadata.name", "is required, so that the server can find the object again");
      }
    }
    return objects;
  }
}
