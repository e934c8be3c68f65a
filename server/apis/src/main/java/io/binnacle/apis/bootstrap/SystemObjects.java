package io.binnacle.apis.bootstrap;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// The objects that must exist in each cluster: those of `objects.yaml`, and the Service
/// `kubernetes`.
///
/// @param serviceAddress the cluster IP of that Service
/// @param securePort the port that the server listens on
public record SystemObjects(String serviceAddress, int securePort) implements BootstrapObjects {

  @Override
  public List<ObjectValue> bootstrapObjects() {
    List<ObjectValue> objects = new ArrayList<>(ofFile());
    objects.add(kubernetesService());
    return objects;
  }

  @Override
  public ObjectValue reconcile(ObjectValue wanted, ObjectValue existing) {
    return FlowControlObjects.isOne(wanted)
        ? new FlowControlObjects().reconcile(wanted, existing)
        : existing;
  }

  /// Read on first use: all servers in a process share the objects.
  private static final class Parsed {
    static final List<ObjectValue> OBJECTS = List.copyOf(readObjects());
  }

  /// The objects of `objects.yaml`.
  static List<ObjectValue> ofFile() {
    return Parsed.OBJECTS;
  }

  private static List<ObjectValue> readObjects() {
    List<ObjectValue> objects = new ArrayList<>();
    if (readFile() instanceof ListValue list) {
      for (Value item : list) {
        if (item instanceof ObjectValue object) {
          objects.add(withStatus(object));
        }
      }
    }
    return objects;
  }

  /// Adds to a FlowSchema the condition that its priority level exists, which is true for all in
  /// `objects.yaml`.
  private static ObjectValue withStatus(ObjectValue object) {
    if (!object.text("kind").orElse("").equals("FlowSchema")) {
      return object;
    }
    String level = object.text("spec", "priorityLevelConfiguration", "name").orElse("");
    ObjectValue found =
        ObjectValue.builder()
            .put("type", "Dangling")
            .put("status", "False")
            .put("reason", "Found")
            .put(
                "message",
                "This FlowSchema references the PriorityLevelConfiguration object named \""
                    + level
                    + "\" and it exists")
            .build();
    return object.withAt(ListValue.of(found), "status", "conditions");
  }

  private static Value readFile() {
    try {
      return YamlReader.parse(JarResource.text(SystemObjects.class, "objects.yaml")).value();
    } catch (MalformedException e) {
      throw new IllegalStateException("objects.yaml", e);
    }
  }

  private ObjectValue kubernetesService() {
    ObjectValue labels =
        ObjectValue.builder().put("component", "apiserver").put("provider", "kubernetes").build();
    ObjectValue port =
        ObjectValue.builder()
            .put("name", "https")
            .put("protocol", "TCP")
            .put("port", 443)
            .put("targetPort", securePort)
            .build();
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "Service")
        .put(
            "metadata",
            ObjectValue.builder()
                .put("name", "kubernetes")
                .put("namespace", "default")
                .put("labels", labels)
                .build())
        .put(
            "spec",
            ObjectValue.builder()
                .put("type", "ClusterIP")
                .put("clusterIP", serviceAddress)
                .put("ipFamilyPolicy", "SingleStack")
                .put("ports", ListValue.of(port))
                .build())
        .build();
  }
}
