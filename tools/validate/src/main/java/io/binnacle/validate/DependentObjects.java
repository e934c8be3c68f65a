package io.binnacle.validate;

import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.controllers.cronjob.ScheduledJob;
import io.binnacle.controllers.daemonset.DaemonSetPreview;
import io.binnacle.controllers.deployment.DeploymentPreview;
import io.binnacle.controllers.ephemeralvolume.EphemeralVolumeController;
import io.binnacle.controllers.job.JobPreview;
import io.binnacle.controllers.resourceclaim.GeneratedClaim;
import io.binnacle.controllers.statefulset.StatefulSetPreview;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.validate.Footprint.Lifetime;
import io.binnacle.validate.Footprint.Part;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ReplicationController;
import io.binnacle.views.core.v1.Volume;
import io.binnacle.views.resource.v1.ResourceClaimTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Checks what controllers would create for one object, as their own code builds it. A server
/// accepts a workload even if it rejects all its Pods. Confined to one thread.
final class DependentObjects {
  static final Set<String> WORKLOADS =
      Set.of(
          "ReplicationController",
          "Deployment.apps",
          "ReplicaSet.apps",
          "StatefulSet.apps",
          "DaemonSet.apps",
          "Job.batch",
          "CronJob.batch");

  /// A Job's name contains its time, which is fixed so that messages are repeatable.
  private static final Instant SCHEDULED = Instant.parse("2030-01-01T00:00:00Z");

  private static final String SCALED_UP = "once it is scaled up";
  private static final String RESUMED = "once it is resumed";
  private static final String TEMPLATE = "spec.template";

  /// Of a larger StatefulSet, the further claims count as missing.
  private static final int MAX_CLAIM_LOOKUPS = 1_000;

  private final ControllerRequests requests;
  private final ManifestClient client;
  private final ResourceCatalog catalog;
  private final ManifestObject source;
  private final ObjectValue stored;
  private final Optional<Footprint> previous;
  private final List<Part> parts = new ArrayList<>();
  private int minAvailable;

  /// @param previous the object before the upgrade
  DependentObjects(
      ControllerRequests requests,
      ManifestClient client,
      ResourceCatalog catalog,
      ManifestObject source,
      ObjectValue stored,
      Optional<Footprint> previous) {
    this.requests = requests;
    this.client = client;
    this.catalog = catalog;
    this.source = source;
    this.stored = stored;
    this.previous = previous;
  }

  /// Reports the rejections, and returns what was accepted.
  Footprint check() throws ApiFailure {
    Subject self = Subject.of(source);
    Lifetime lifetime = DeployTools.isHook(source) ? Lifetime.ONCE : Lifetime.CURRENT;
    parts.add(
        new Part(self, catalog.ofKind(source.type()).orElseThrow().address(), stored, 1, lifetime));
    switch (source.groupKind()) {
      case "Deployment.apps" -> checkDeployment(self, Deployment.of(stored));
      case "ReplicaSet.apps" -> checkReplicas("replicaset-controller", self, ReplicaSet.of(stored));
      case "ReplicationController" ->
          checkReplicas("replicationcontroller-controller", self, ReplicationController.of(stored));
      case "StatefulSet.apps" -> checkStatefulSet(self, StatefulSet.of(stored));
      case "DaemonSet.apps" -> checkDaemonSet(self, new DaemonSetPreview(DaemonSet.of(stored)));
      case "Job.batch" -> {
        if (!hasRunBefore()) {
          checkJob(self, Job.of(stored), Lifetime.ONCE);
        }
      }
      case "CronJob.batch" -> checkCronJob(self, CronJob.of(stored));
      case "Pod" -> checkClaimsOf(self, Pod.of(stored), 1, lifetime);
      default -> {}
    }
    return new Footprint(source, stored, List.copyOf(parts), isRecreated() ? 0 : minAvailable);
  }

  /// Whether the old object was deleted, and its Pods and revisions with it.
  private boolean isRecreated() {
    return previous
        .filter(old -> !old.stored().at("metadata", "uid").equals(stored.at("metadata", "uid")))
        .isPresent();
  }

  private void checkDeployment(Subject self, Deployment deployment) throws ApiFailure {
    DeploymentPreview preview = new DeploymentPreview(deployment, catalog.features().version());
    minAvailable = preview.minAvailable();
    Subject subject =
        self.dependent("ReplicaSets", "").postponedIf(deployment.spec().paused(), RESUMED);
    Optional<ReplicaSet> replicaSet =
        create(
            "deployment-controller", subject, preview.replicaSet(), newRevisions(), Lifetime.KEPT);
    if (replicaSet.isPresent()) {
      checkReplicas("replicaset-controller", subject, replicaSet.get());
    }
  }

  private void checkReplicas(String controller, Subject above, ResourceObject<?> owner)
      throws ApiFailure {
    long replicas = owner.json().integer("spec", "replicas").orElse(1L);
    Pod pod = PodControl.podOf(ReplicaSet.of(owner.json()).spec().template(), owner);
    checkPods(
        controller,
        above.postponedIf(replicas == 0, SCALED_UP),
        List.of(pod),
        replicas,
        Lifetime.CURRENT);
  }

  private void checkStatefulSet(Subject self, StatefulSet set) throws ApiFailure {
    String controller = "statefulset-controller";
    StatefulSetPreview preview = new StatefulSetPreview(set);
    minAvailable = preview.minAvailable();
    if (!checkRevision(controller, self, preview.revision())) {
      return;
    }
    int replicas = preview.ordinals().size();
    Subject subject = self.postponedIf(replicas == 0, SCALED_UP);
    // The last has the longest names.
    List<Integer> ends =
        Stream.of(0, Math.max(0, replicas - 1))
            .distinct()
            .map(i -> set.spec().ordinals().start() + i)
            .toList();
    List<PersistentVolumeClaim> templates = set.spec().volumeClaimTemplates();
    for (int i = 0; i < templates.size(); i++) {
      long missing = replicas - existingClaims(preview, templates.get(i));
      if (missing > 0 || replicas == 0) {
        create(
            controller,
            subject.dependent("PersistentVolumeClaims", "spec.volumeClaimTemplates[" + i + "]"),
            preview.claim(templates.get(i), ends.getLast()),
            missing,
            Lifetime.KEPT);
      }
    }
    checkPods(
        controller, subject, ends.stream().map(preview::pod).toList(), replicas, Lifetime.CURRENT);
  }

  /// Counts the claims that the manifests have, or that the old StatefulSet has had.
  private long existingClaims(StatefulSetPreview preview, PersistentVolumeClaim template)
      throws ApiFailure {
    List<Integer> earlier =
        previous
            .map(old -> new StatefulSetPreview(StatefulSet.of(old.stored())).ordinals())
            .orElse(List.of());
    long existing = 0;
    for (int ordinal : preview.ordinals().stream().limit(MAX_CLAIM_LOOKUPS).toList()) {
      ObjectKey key = new ObjectKey(source.namespace(), preview.claimName(template, ordinal));
      if ((!earlier.isEmpty() && earlier.getFirst() <= ordinal && ordinal <= earlier.getLast())
          || client.requests().fetch(PersistentVolumeClaim.TYPE.resource(), key, "").isPresent()) {
        existing++;
      }
    }
    return existing;
  }

  private void checkDaemonSet(Subject self, DaemonSetPreview preview) throws ApiFailure {
    if (checkRevision("daemonset-controller", self, preview.revision())) {
      checkPods("daemonset-controller", self, List.of(preview.pod("node")), 1, Lifetime.CURRENT);
    }
  }

  private boolean checkRevision(String controller, Subject self, ControllerRevision revision) {
    return create(
            controller,
            self.dependent("ControllerRevisions", ""),
            revision,
            newRevisions(),
            Lifetime.KEPT)
        .isPresent();
  }

  private long newRevisions() {
    return isRecreated() || previous.filter(old -> old.hasTemplateOf(stored)).isPresent() ? 0 : 1;
  }

  private void checkCronJob(Subject self, CronJob cronJob) throws ApiFailure {
    Subject subject =
        self.dependent("Jobs", "spec.jobTemplate")
            .postponedIf(stored.flag("spec", "suspend"), RESUMED);
    Optional<Job> job =
        create(
            "cronjob-controller",
            subject,
            new ScheduledJob(cronJob, SCHEDULED).toJob(),
            1,
            Lifetime.RECURRING);
    if (job.isPresent()) {
      checkJob(subject, job.get(), Lifetime.RECURRING);
    }
  }

  private boolean hasRunBefore() {
    return !isRecreated()
        && previous
            .filter(old -> old.parts().stream().anyMatch(part -> part.subject().isDependent()))
            .isPresent();
  }

  /// One Pod at a time is enough for a Job to finish.
  private void checkJob(Subject above, Job job, Lifetime lifetime) throws ApiFailure {
    Subject subject =
        above
            .postponedIf(job.spec().suspend().orElse(false), RESUMED)
            .postponedIf(job.spec().parallelism().orElse(1) == 0, SCALED_UP);
    checkPods("job-controller", subject, new JobPreview(job).pods(), 1, lifetime);
  }

  /// Stops at the first rejection, which the other Pods would repeat.
  ///
  /// @param samples stand for `count` Pods
  private void checkPods(
      String controller, Subject above, List<Pod> samples, long count, Lifetime lifetime)
      throws ApiFailure {
    Subject subject = above.dependent("Pods", TEMPLATE);
    for (Pod pod : samples.subList(0, samples.size() - 1)) {
      if (requests.create(controller, subject, pod).isEmpty()) {
        return;
      }
    }
    Optional<Pod> last = create(controller, subject, samples.getLast(), count, lifetime);
    if (last.isPresent()) {
      checkClaimsOf(subject, last.get(), count, lifetime);
    }
  }

  private void checkClaimsOf(Subject above, Pod pod, long count, Lifetime lifetime)
      throws ApiFailure {
    for (Volume volume : pod.spec().volumes().filter(each -> each.ephemeral().isPresent())) {
      create(
          "ephemeral-volume-controller",
          above.dependent("PersistentVolumeClaims", pathOf(above, volume)),
          EphemeralVolumeController.claimOf(pod, volume),
          count,
          lifetime);
    }
    for (ObjectValue entry : pod.json().objects("spec", "resourceClaims")) {
      String name = entry.text("resourceClaimTemplateName").orElse("");
      Optional<ObjectValue> template =
          name.isEmpty()
              ? Optional.empty()
              : client
                  .requests()
                  .fetch(
                      ResourceClaimTemplate.TYPE.resource(),
                      new ObjectKey(source.namespace(), name),
                      "");
      if (template.isPresent()) {
        create(
            "resourceclaim-controller",
            above.dependent("ResourceClaims", "spec.resourceClaims"),
            GeneratedClaim.of(
                pod,
                entry.text("name").orElse(""),
                ResourceClaimTemplate.of(template.get()),
                catalog.features().version()),
            count,
            lifetime);
      }
    }
  }

  /// A Pod can have its volumes in another order than its template.
  private String pathOf(Subject pod, Volume volume) {
    String[] volumes = (pod.template() + ".spec.volumes").replaceFirst("^\\.", "").split("\\.", -1);
    int index =
        stored.objects(volumes).stream()
            .map(each -> each.text("name").orElse(""))
            .toList()
            .indexOf(volume.name());
    return index < 0 ? "spec.volumes" : "spec.volumes[" + index + "].ephemeral.volumeClaimTemplate";
  }

  private <T extends ResourceObject<T>> Optional<T> create(
      String controller, Subject subject, T object, long count, Lifetime lifetime) {
    Optional<T> created = requests.create(controller, subject, object);
    if (created.isPresent() && subject.condition().isEmpty()) {
      parts.add(
          new Part(
              subject, object.resourceType().resource(), created.get().json(), count, lifetime));
    }
    return created;
  }
}
