package io.binnacle.admission.priority;

import static io.binnacle.admission.AdmissionRequests.changed;
import static io.binnacle.admission.AdmissionRequests.changedIfDifferent;
import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.MutatingAdmission;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodSpec;
import io.binnacle.views.scheduling.v1.PriorityClass;
import java.util.Comparator;
import java.util.Optional;

/// The admission plugin Priority: sets priority and preemption policy of new pods from their
/// priority class or the default one, and the priority of new PodGroups. Allows only one default
/// class. Thread-safe.
public final class PriorityAdmission implements MutatingAdmission, ValidatingAdmission {
  private static final String DEFAULT_POLICY = "PreemptLowerPriority";

  private final TypedReader objects;

  /// Otherwise a resource of that name is a custom one.
  private final boolean servesGroups;

  public PriorityAdmission(TypedReader objects, KubernetesFeatures features) {
    this.servesGroups = features.serves(PodGroup.TYPE.resource());
    this.objects = objects;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && subresource.isEmpty()
        && (resource.equals(Pod.TYPE.resource())
            || resource.equals(PriorityClass.TYPE.resource())
            || (servesGroups
                && resource.equals(PodGroup.TYPE.resource())
                && operation == Operation.CREATE));
  }

  @Override
  public Mutation mutate(AdmissionRequest request) throws SpiException {
    if (request.resource().equals(PodGroup.TYPE.resource())) {
      return withPriority(request, object(request, PodGroup.TYPE));
    }
    if (!request.resource().equals(Pod.TYPE.resource())) {
      return new Mutation.Unchanged();
    }
    Pod pod = object(request, Pod.TYPE);
    return request.operation() == Operation.UPDATE
        ? restoreOmitted(pod, oldObject(request, Pod.TYPE).spec())
        : withPriority(request, pod);
  }

  /// Restores the computed fields if an update omits them: clients that do not know these fields
  /// send the pod without them.
  private static Mutation restoreOmitted(Pod pod, PodSpec old) {
    PodSpec spec = pod.spec();
    return changedIfDifferent(
        pod,
        pod.withSpec(
            spec.withPriority(spec.priority().or(old::priority))
                .withPreemptionPolicy(spec.preemptionPolicy().or(old::preemptionPolicy))));
  }

  private Mutation withPriority(AdmissionRequest request, Pod pod) throws SpiException {
    String name = pod.spec().priorityClassName();
    Optional<PriorityClass> priorityClass = classOrDefault(name);
    if (!name.isEmpty() && priorityClass.isEmpty()) {
      return denyMissingClass(request, name);
    }
    int priority = priorityClass.map(PriorityClass::value).orElse(0);
    String policy =
        priorityClass
            .flatMap(PriorityClass::preemptionPolicy)
            .filter(p -> !p.isEmpty())
            .orElse(DEFAULT_POLICY);
    Optional<Integer> requestedPriority = pod.spec().priority();
    if (requestedPriority.isPresent() && requestedPriority.get() != priority) {
      return AdmissionErrors.denyMutation(
          request,
          "the integer value of priority ("
              + requestedPriority.get()
              + ") must not be provided in pod spec; priority admission controller computed "
              + priority
              + " from the given PriorityClass name");
    }
    Optional<String> requestedPolicy = pod.spec().preemptionPolicy();
    if (requestedPolicy.isPresent() && !requestedPolicy.get().equals(policy)) {
      return AdmissionErrors.denyMutation(
          request,
          "the string value of PreemptionPolicy ("
              + requestedPolicy.get()
              + ") must not be provided in pod spec; priority admission controller computed "
              + policy
              + " from the given PriorityClass name");
    }
    String className = priorityClass.map(PriorityClass::name).orElse("");
    return changed(
        pod.withSpec(
            spec ->
                spec.withPriority(priority)
                    .withPreemptionPolicy(policy)
                    .withPriorityClassName(className)));
  }

  private Mutation withPriority(AdmissionRequest request, PodGroup group) throws SpiException {
    String name = group.priorityClassName();
    Optional<PriorityClass> priorityClass = classOrDefault(name);
    if (!name.isEmpty() && priorityClass.isEmpty()) {
      return denyMissingClass(request, name);
    }
    int priority = priorityClass.map(PriorityClass::value).orElse(0);
    int requested = group.priority().orElse(priority);
    if (requested != priority) {
      return AdmissionErrors.denyMutation(
          request,
          "priority set in the pod group ("
              + requested
              + ") must match the priority computed ("
              + priority
              + ") based on the priority class set in the spec");
    }
    return changed(group.withPriority(priorityClass.map(PriorityClass::name).orElse(""), priority));
  }

  private Optional<PriorityClass> classOrDefault(String name) throws SpiException {
    return name.isEmpty() ? defaultClass() : objects.get(PriorityClass.TYPE, "", name);
  }

  private static Mutation denyMissingClass(AdmissionRequest request, String name) {
    return AdmissionErrors.denyMutation(
        request, "no PriorityClass with name " + name + " was found");
  }

  /// The default class; if concurrent requests created several, the one with the lowest value.
  private Optional<PriorityClass> defaultClass() throws SpiException {
    return objects.list(PriorityClass.TYPE, "").stream()
        .filter(PriorityClass::globalDefault)
        .min(Comparator.comparingInt(PriorityClass::value));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    PriorityClass priorityClass = object(request, PriorityClass.TYPE);
    if (!request.resource().equals(PriorityClass.TYPE.resource())
        || !priorityClass.globalDefault()) {
      return Verdict.allowed();
    }
    String currentDefault = defaultClass().map(PriorityClass::name).orElse("");
    boolean anotherDefault =
        !currentDefault.isEmpty()
            && (request.operation() == Operation.CREATE
                || !priorityClass.name().equals(currentDefault));
    return anotherDefault
        ? AdmissionErrors.deny(
            request,
            "PriorityClass "
                + currentDefault
                + " is already marked as default. Only one default can exist")
        : Verdict.allowed();
  }
}
