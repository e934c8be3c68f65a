package io.binnacle.packaging;

import static io.binnacle.packaging.Json.objects;
import static io.binnacle.packaging.Json.text;
import static io.binnacle.packaging.Programs.output;
import static io.binnacle.packaging.Programs.run;
import static io.binnacle.packaging.Programs.succeeded;

import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Does for Pods what kubelet, network and DNS would: each gets a container with its volumes, a new
/// address on a bridge, and a name in a hosts file that all share.
final class Kubelet implements AutoCloseable {
  private final Image image;
  private final Path folder;
  private final Path hosts;
  private final ObjectValue configMap;
  private final Sandbox bridge;
  private final Map<String, String> addresses = new TreeMap<>(Map.of("localhost", "127.0.0.1"));
  private final List<Sandbox> containers = new ArrayList<>();

  /// @param configMap the one that the Pods mount
  Kubelet(Image image, Path folder, ObjectValue configMap) throws Exception {
    this.image = image;
    this.folder = folder;
    this.hosts = folder.resolve("hosts");
    this.configMap = configMap;
    this.bridge = Sandbox.network();
    ip(bridge, "link add bridge0 up type bridge\naddress add 10.88.0.1/24 dev bridge0");
  }

  /// Returns a Pod whose init container runs.
  Pod create(ObjectValue pod) throws Exception {
    int number = containers.size() + 2;
    String address = "10.88.0." + number;
    setAddress(
        "%s.%s.%s.svc.cluster.local"
            .formatted(
                text(pod, "spec", "hostname"),
                text(pod, "spec", "subdomain"),
                text(pod, "metadata", "namespace")),
        address);
    Sandbox container = image.container(volumes(pod, folder.resolve("pod-" + number)));
    containers.add(container);
    ip(
        bridge,
        "link add pod%d up master bridge0 type veth peer eth0 netns %s"
            .formatted(number, container.pid()));
    ip(container, "address add " + address + "/24 dev eth0\nlink set eth0 up");
    return new Pod(pod, image, container, address, folder);
  }

  /// Makes a name mean an address in all Pods.
  void setAddress(String name, String address) throws IOException {
    addresses.put(name, address);
    StringBuilder lines = new StringBuilder();
    addresses.forEach((host, value) -> lines.append(value).append(' ').append(host).append('\n'));
    Files.writeString(hosts, lines);
  }

  /// Returns the command line that runs a program of this machine in the network of the Pods.
  List<String> inNetwork(String... command) {
    return bridge.inNetwork(command);
  }

  void deleteClaim(String name) throws Exception {
    output("rm", "-r", folder.resolve(name).toString());
  }

  private List<String> volumes(ObjectValue pod, Path podFolder) throws Exception {
    Map<String, Path> sources = new TreeMap<>();
    for (ObjectValue volume : objects(pod, "spec", "volumes")) {
      Path source =
          volume
              .text("persistentVolumeClaim", "claimName")
              .map(folder::resolve)
              .orElse(podFolder.resolve(text(volume, "name")));
      Files.createDirectories(source);
      if (volume.has("configMap")) {
        writeConfigMap(source, volume.integer("configMap", "defaultMode").orElseThrow());
      } else {
        long group = pod.integer("spec", "securityContext", "fsGroup").orElseThrow();
        output("install", "-d", "-m", "2775", "-g", Long.toString(group), source.toString());
      }
      sources.put(text(volume, "name"), source);
    }
    List<String> volumes = new ArrayList<>(List.of(hosts + ":/etc/hosts"));
    for (ObjectValue mount :
        objects(objects(pod, "spec", "containers").getFirst(), "volumeMounts")) {
      volumes.add(sources.get(text(mount, "name")) + ":" + text(mount, "mountPath"));
    }
    return volumes;
  }

  private void writeConfigMap(Path source, long mode) throws Exception {
    for (String key : configMap.object("data").orElseThrow().names()) {
      Path file = Files.writeString(source.resolve(key), text(configMap, "data", key));
      output("chmod", Long.toOctalString(mode), file.toString());
    }
  }

  private static void ip(Sandbox sandbox, String commands) throws Exception {
    succeeded(run(sandbox.inNetwork("ip", "-batch", "-"), commands + "\n"));
  }

  @Override
  public void close() throws IOException {
    for (Sandbox container : containers) {
      container.close();
    }
    bridge.close();
  }
}
