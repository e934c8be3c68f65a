package io.binnacle.embeddedserver;

import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.process.JarLocation;
import java.util.List;

/// Starts control planes for the program that has this class on its class path, or in a class
/// loader of its own.
public final class ServerProvider implements ControlPlaneProvider {
  @Override
  public EmbeddedControlPlane start(List<String> arguments) {
    return SeparateThread.call(
        () ->
            EmbeddedServer.start(
                EmbeddedSettings.of(arguments, JarLocation.folder(), MemoryDirectory.create())));
  }
}
