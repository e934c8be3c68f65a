package io.binnacle.packaging;

import static io.binnacle.packaging.Programs.concat;
import static io.binnacle.packaging.Programs.output;

import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The built image, unpacked.
///
/// @param configuration how the image is to be run, as OCI describes it
record Image(Path root, ObjectValue configuration) {
  static Image unpack(Path folder) throws Exception {
    String layout = folder.resolve("layout") + ":image";
    output("skopeo", "copy", "oci-archive:target/binnacle-image.tar", "oci:" + layout);
    Path root = folder.resolve("root");
    output("umoci", "raw", "unpack", "--image", layout, root.toString());
    ObjectValue description = Json.parse(output("skopeo", "inspect", "--config", "oci:" + layout));
    return new Image(root, description.object("config").orElseThrow());
  }

  String user() {
    return Json.text(configuration, "User");
  }

  Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>();
    for (String variable : Json.texts(configuration, "Env")) {
      String[] parts = variable.split("=", 2);
      environment.put(parts[0], parts[1]);
    }
    return environment;
  }

  /// Returns a container in which only the volumes can be written.
  ///
  /// @param volumes each `SOURCE:PATH`
  Sandbox container(List<String> volumes) throws IOException {
    return Sandbox.start(concat(List.of("src/test/sh/container", root.toString()), volumes));
  }

  /// Returns the command line that runs the image's entry point in a container.
  List<String> entrypoint(Sandbox container, String... arguments) {
    List<String> command = concat(Json.texts(configuration, "Entrypoint"), List.of(arguments));
    return container.inside(user(), environment(), command);
  }

  /// Makes a folder a new volume as Docker does, with the owner and the permissions of its path in
  /// the image.
  ///
  /// @return `SOURCE:PATH`
  String newVolume(Path folder) throws Exception {
    String path = configuration.object("Volumes").orElseThrow().nameAt(0);
    Files.createDirectories(folder);
    output("cp", "-aT", root + path, folder.toString());
    return folder + ":" + path;
  }
}
