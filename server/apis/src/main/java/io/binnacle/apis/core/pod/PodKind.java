package io.binnacle.apis.core.pod;

import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.operation.Verb.CREATE;
import static io.binnacle.kernel.operation.Verb.GET;
import static io.binnacle.kernel.operation.Verb.PATCH;
import static io.binnacle.kernel.operation.Verb.UPDATE;

import io.binnacle.apimachinery.apply.ResetFields;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.PodDefaults;
import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.GatedFeature;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.operation.Operation;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;

/// The kind Pod of `v1`.
public final class PodKind {
  private PodKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("v1", "Pod", "pods")
        .shortNames("po")
        .categories("all")
        .subresource(
            "attach",
            new GroupVersionKind("", "v1", "PodAttachOptions"),
            server -> stream(server, "attach"),
            CREATE,
            GET)
        .subresource(
            "binding", new GroupVersionKind("", "v1", "Binding"), BindingKind::operation, CREATE)
        .subresource("ephemeralcontainers", GET, PATCH, UPDATE)
        .subresource(
            "eviction", new GroupVersionKind("policy", "v1", "Eviction"), PodKind::eviction, CREATE)
        .subresource(
            "exec",
            new GroupVersionKind("", "v1", "PodExecOptions"),
            server -> stream(server, "exec"),
            CREATE,
            GET)
        .subresource(
            "log",
            new GroupVersionKind("", "v1", "Pod"),
            server -> new PodLogOperation(server.connectSteps(), server.kubelets(), server.proxy()),
            GET)
        .subresource(
            "portforward",
            new GroupVersionKind("", "v1", "PodPortForwardOptions"),
            server -> stream(server, "portForward"),
            CREATE,
            GET)
        .proxySubresource(backends -> backends::pod)
        .subresource("resize", GET, PATCH, UPDATE)
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.ALL_BUT_OWNERS)
                .withGeneration("spec")
                .withDeletedObjectReturned())
        .strategy(traits -> new PodStrategy(traits, features))
        .defaults(PodDefaults.all(features))
        .gatedFields(GatedPodFields.at("spec"))
        .gatedFields(List.of(resourceHealth(features)))
        .gatedFields(
            GatedFields.of(
                "DRANodeAllocatableResources",
                "status.nodeAllocatableResourceClaimStatuses",
                "status.extraNodeAllocatableResources"),
            GatedFields.of("CSIVolumeHealth", "status.volumeHealth", "status.volumeStatuses"),
            GatedFields.of(FeatureGate.DRA_EXTENDED_RESOURCE, "status.extendedResourceClaimStatus"),
            GatedFields.of(
                FeatureGate.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING,
                "status.allocatedResources",
                "status.resources"),
            inContainerStatuses("ImageVolumeWithDigest", "volumeMounts.*.volumeStatus"),
            inContainerStatuses(
                FeatureGate.RESOURCE_HEALTH_STATUS_MESSAGE.gateName(),
                "allocatedResourcesStatus.*.resources.*.message"))
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .metadataChecks("ephemeralcontainers", AS_CHANGED, AS_NEW)
        .metadataChecks("resize", AS_CHANGED, AS_NEW)
        .rules(new PodRules())
        .warnings(new PodKindWarnings())
        .resetFields(
            "status",
            ResetFields.only("spec", "metadata.deletionTimestamp", "metadata.ownerReferences"))
        .storage(StorageTraits.indexedBy("spec.nodeName", "status.phase"))
        .fieldLabels(
            FieldLabels.of(
                    "metadata.name",
                    "metadata.namespace",
                    "spec.nodeName",
                    "spec.restartPolicy",
                    "spec.schedulerName",
                    "spec.serviceAccountName",
                    "spec.hostNetwork",
                    "status.phase",
                    "status.podIP",
                    "status.podIPs",
                    "status.nominatedNodeName")
                .withAlias("spec.host", "spec.nodeName"))
        .table(PodKind.class, pod -> PodCells.cells(pod, features.version()));
  }

  private static GatedFeature resourceHealth(KubernetesFeatures features) {
    GatedFields fields =
        inContainerStatuses(
            FeatureGate.RESOURCE_HEALTH_STATUS.gateName(), "allocatedResourcesStatus");
    return VersionChange.STORED_RESOURCE_HEALTH_KEPT.isIn(features)
        ? fields
        : fields.droppedEvenIfStored();
  }

  private static GatedFields inContainerStatuses(String gate, String path) {
    return GatedFields.of(
        gate,
        "status.containerStatuses.*." + path,
        "status.initContainerStatuses.*." + path,
        "status.ephemeralContainerStatuses.*." + path);
  }

  private static Operation stream(ApiDependencies server, String kubeletPath) {
    return new PodStreamOperation(
        server.connectSteps(),
        server.kubelets(),
        server.proxy(),
        server.proxySettings().authorizer(),
        kubeletPath);
  }

  private static Operation eviction(ApiDependencies server) {
    ResourceEngine engine = server.engine();
    return new EvictionOperation(
        engine.decoder(),
        engine.store(),
        new DisruptionBudgets(engine.catalog(), engine.store(), engine.steps()),
        engine.deleter(),
        engine.steps(),
        engine.rendering());
  }
}
