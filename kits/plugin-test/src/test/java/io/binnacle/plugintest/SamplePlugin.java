package io.binnacle.plugintest;

import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.Default;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ExtensionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.audit.AuditSink;
import io.binnacle.spi.audit.AuditSinkFactory;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import org.opentest4j.ValueWrapper;

/// Extensions that work, or fail in the way that a configuration or an object's name selects.
public final class SamplePlugin implements Plugin {
  /// @param scope the scope of the controller's CRD
  /// @param watches the resource of the controller's trigger
  public record Config(@Default("Namespaced") String scope, @Default("widgets") String watches) {}

  private abstract static class Factory<T> implements ExtensionFactory<Config, T> {
    @Override
    public String name() {
      return "sample";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    final class Admission extends Factory<AdmissionPlugin> implements AdmissionFactory<Config> {
      @Override
      public AdmissionPlugin create(Config config, PluginContext context) {
        return new ByName();
      }
    }
    return List.of(new Admission());
  }

  @Override
  public List<AuditSinkFactory<?>> auditSinks() {
    final class Sink extends Factory<AuditSink> implements AuditSinkFactory<Config> {
      @Override
      public AuditSink create(Config config, PluginContext context) {
        return _ -> {
          throw new IllegalStateException("bug in the sink");
        };
      }
    }
    return List.of(new Sink());
  }

  @Override
  public List<ControllerFactory<?>> controllers() {
    final class Widgets extends Factory<Controller> implements ControllerFactory<Config> {
      @Override
      public Controller create(Config config, PluginContext context) throws SpiException {
        return new WidgetController(
            new GroupVersionResource("example.com", "v1", config.watches()),
            List.of(
                context.parseObject("crd", WidgetController.CRD.formatted(config.scope())),
                context.parseObject("binding", WidgetController.BINDING)));
      }
    }
    return List.of(new Widgets());
  }

  private static final class ByName implements ValidatingAdmission {
    @Override
    public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
      return resource.resource().equals("secrets");
    }

    @Override
    public Verdict validate(AdmissionRequest request) throws SpiException {
      return switch (request.key().name()) {
        case "bug" -> throw new IllegalStateException("bug in admission");
        case "outage" -> throw new SpiException(ErrorKind.UNAVAILABLE, "DOWN", "backend is down");
        case "denied" -> new Verdict.Denied(Status.failure(403, "Forbidden", "not that name"));
        case "library" -> new Verdict.Allowed(List.of(ValueWrapper.class.getSimpleName()));
        default -> new Verdict.Allowed(List.of("hello \"" + request.user().name() + "\""));
      };
    }
  }

  /// Creates a ConfigMap for each Widget.
  private record WidgetController(GroupVersionResource watched, List<ObjectValue> bootstrapObjects)
      implements Controller, BootstrapObjects {
    static final String CRD =
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.example.com}
        spec:
          group: example.com
          scope: %s
          names: {plural: widgets, kind: Widget}
          versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
        """;
    static final String BINDING =
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: sample}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
        subjects: [{kind: ServiceAccount, namespace: kube-system, name: sample}]
        """;

    @Override
    public List<Trigger> triggers() {
      return List.of(new Trigger(watched, WidgetController::keysOf));
    }

    private static List<ObjectKey> keysOf(ObjectValue widget) {
      String name = widget.text("metadata", "name").orElseThrow();
      if (name.startsWith("trigger-bug")) {
        throw new IllegalStateException("bug in the trigger");
      }
      return List.of(new ObjectKey("default", name));
    }

    @Override
    public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
      if (key.name().equals("bug")) {
        throw new IllegalStateException("bug in reconcile");
      }
      client.create(
          GroupVersionResource.core("configmaps"),
          key.namespace(),
          ObjectValue.empty().withAt(Value.of(key.name()), "metadata", "name"));
      return new Result.Done();
    }
  }
}
