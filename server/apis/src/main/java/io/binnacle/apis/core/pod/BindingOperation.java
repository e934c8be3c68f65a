package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.AnnotationRules;
import io.binnacle.apis.core.podspec.InitContainerAnnotations;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.negotiation.Negotiation;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.operation.PreconditionErrors;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.rendering.Rendering;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.write.CreateRequest;
import io.binnacle.kernel.write.ObjectDecoder;
import io.binnacle.kernel.write.ServerUpdate;
import io.binnacle.kernel.write.WriteOptions;
import io.binnacle.kernel.write.WriteSteps;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// POST of a Binding: assigns a pod to a node.
final class BindingOperation implements Operation {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final GroupVersionResource BINDINGS = GroupVersionResource.core("pods/binding");

  private final Supplier<ResourceCatalog> catalog;
  private final ObjectDecoder decoder;
  private final ObjectStore store;
  private final WriteSteps steps;
  private final Rendering rendering;

  BindingOperation(
      Supplier<ResourceCatalog> catalog,
      ObjectDecoder decoder,
      ObjectStore store,
      WriteSteps steps,
      Rendering rendering) {
    this.catalog = catalog;
    this.decoder = decoder;
    this.store = store;
    this.steps = steps;
    this.rendering = rendering;
  }

  @Override
  public Response execute(RequestTarget target) {
    OutputFormat format = Negotiation.outputOfWrite(target);
    CreateRequest create = CreateRequest.read(target, decoder);
    WriteOptions options = create.options();
    // Only the subresource, which has a name in its path, takes the UID as a precondition.
    boolean isSubresource = !target.key().name().isEmpty();
    String name = isSubresource ? target.key().name() : Metadata.name(create.submitted().object());
    ObjectValue binding =
        steps.mutateUnstored(
            target.withName(name), isSubresource ? create : create.withoutSystemFields());
    if (!name.equals(Metadata.name(binding))) {
      throw ApiErrors.badRequest("name in URL does not match name in Binding object");
    }
    validate(binding);
    steps.validateUnstored(target.withName(name), options, binding);
    ServedResource pods = catalog.get().findServed(PODS).orElseThrow(ApiErrors::resourceNotServed);

    ObjectVersion written =
        store
            .update(
                pods.definition(),
                new ObjectKey(target.key().namespace(), name),
                current -> {
                  ObjectVersion pod = current.orElseThrow(() -> ApiErrors.notFound(PODS, name));
                  ObjectValue unbound = pod.value();
                  ObjectValue bound = assign(pods.definition(), unbound, name, binding);
                  UpdateAction put = ServerUpdate.put(pods, pod, unbound, bound);
                  return options.dryRun() ? new UpdateAction.None() : put;
                },
                target.request().deadline())
            .orElseThrow();
    return rendering.creationStatus(
        format, Rendering.statusMetadata(written.value(), steps.options()));
  }

  private void validate(ObjectValue binding) {
    String kind = binding.text("target", "kind").orElse("");
    List<FieldError> errors = new ArrayList<>();
    if (!kind.isEmpty() && !kind.equals("Node")) {
      errors.add(
          FieldError.notSupported(
              "target.kind", FieldError.quote(kind), List.of("Node", "<empty>")));
    }
    String node = binding.text("target", "name").orElse("");
    if (node.isEmpty()) {
      errors.add(FieldError.required("target.name", ""));
    } else if (errors.isEmpty()
        && VersionChange.BINDING_TARGET_CHECKED.isIn(catalog.get().features())) {
      for (String problem : NameRules.dnsSubdomain(node)) {
        errors.add(FieldError.invalid("target.name", FieldError.quote(node), problem));
      }
    }
    ValidatedField metadata =
        ValidatedField.root(binding, errors).in(catalog.get().features()).field("metadata");
    AnnotationRules.checkKeysAndSize(metadata.field("annotations"));
    SelectorRules.checkLabels(metadata.field("labels"));
    if (!errors.isEmpty()) {
      // Upstream returns these errors with status 500, not 422.
      throw ApiErrors.withoutReason(FieldError.aggregate(errors));
    }
  }

  private ObjectValue assign(
      ResourceDefinition pods, ObjectValue pod, String name, ObjectValue binding) {
    checkIdentity(pods, pod, binding);
    String node = pod.text("spec", "nodeName").orElse("");
    if (Metadata.isBeingDeleted(pod)) {
      throw conflict(name, "pod " + name + " is being deleted, cannot be assigned to a host");
    }
    if (!node.isEmpty()) {
      throw conflict(
          name, "pod " + name + " is already assigned to node " + FieldError.quote(node));
    }
    if (!pod.items("spec", "schedulingGates").isEmpty()) {
      throw conflict(name, "pod " + name + " has non-empty .spec.schedulingGates");
    }
    KubernetesFeatures features = catalog.get().features();
    ObjectValue bound = pod.withAt(binding.at("target", "name").orElseThrow(), "spec", "nodeName");
    if (FeatureGate.CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING.isEnabledIn(features)) {
      bound = bound.withoutAt("status", "nominatedNodeName");
    }
    bound = mergeMetadata(bound, InitContainerAnnotations.removeFrom(binding), "annotations");
    if (FeatureGate.POD_TOPOLOGY_LABELS_ADMISSION.isEnabledIn(features)) {
      bound = mergeMetadata(bound, binding, "labels");
    }
    if (!binding.object("metadata", "annotations").orElse(ObjectValue.empty()).isEmpty()) {
      checkAnnotations(bound, pod);
    }
    return withScheduledCondition(bound);
  }

  /// A binding must not do to a pod's annotations what an update cannot, such as make it a mirror
  /// pod.
  private void checkAnnotations(ObjectValue bound, ObjectValue unbound) {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField pod = ValidatedField.root(bound, errors).in(catalog.get().features());
    ValidatedField annotations = pod.field("metadata", "annotations");
    AnnotationRules.checkUpdate(
        annotations,
        pod.other(unbound).field("metadata", "annotations"),
        pod.field("spec"),
        /* allowInvalidCost= */ false);
    AnnotationRules.checkSize(annotations);
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(new GroupVersionKind("", "v1", "Binding"), "", errors);
    }
  }

  private void checkIdentity(ResourceDefinition pods, ObjectValue pod, ObjectValue binding) {
    ObjectKey key = new ObjectKey(Metadata.text(pod, "namespace"), Metadata.name(pod));
    for (String field : List.of("uid", "resourceVersion")) {
      String expected = Metadata.text(binding, field);
      String actual = Metadata.text(pod, field);
      if (!expected.isEmpty() && !expected.equals(actual)) {
        String what = field.equals("uid") ? "UID" : "ResourceVersion";
        throw PreconditionErrors.failed(steps.options(), pods, key, what, expected, actual);
      }
    }
  }

  private static ApiException conflict(String name, String why) {
    return ApiErrors.conflict(BINDINGS, name, why);
  }

  private static ObjectValue mergeMetadata(ObjectValue pod, ObjectValue binding, String field) {
    ObjectValue added = binding.object("metadata", field).orElse(ObjectValue.empty());
    if (added.isEmpty()) {
      return pod;
    }
    ObjectValue existing = pod.object("metadata", field).orElse(ObjectValue.empty());
    ObjectValue merged = ObjectValue.builder().putAll(existing).putAll(added).build();
    return pod.withAt(merged, "metadata", field);
  }

  private ObjectValue withScheduledCondition(ObjectValue pod) {
    return PodConditions.withTrue(pod, "PodScheduled", ObjectValue.empty(), steps.now());
  }
}
