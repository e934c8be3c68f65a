package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.controllers.hollownode.kubelet.Processes;
import io.binnacle.controllers.hollownode.reference.Environment;
import io.binnacle.controllers.hollownode.reference.PodData;
import io.binnacle.controllers.hollownode.reference.PodDataLimit;
import io.binnacle.controllers.hollownode.reference.Reference;
import io.binnacle.controllers.hollownode.reference.Reference.Lookup;
import io.binnacle.controllers.hollownode.reference.VolumeFiles;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What one step of a [PodSimulation] needs from outside the pod: its ConfigMaps and Secrets, and
/// its processes. Records what kept the pod from starting. Confined to one thread.
final class PodRuntime {
  private final Pod pod;
  private final Duration readyDelay;
  private final boolean requiresReferences;

  /// False if an annotation shows that the user knows about missing references.
  private final boolean checksReferences;

  private final Set<String> ignored = new LinkedHashSet<>();
  private final PodData data;
  private final PodDataLimit ofCommands;
  private final Processes processes;
  private final Set<Reference> read = new HashSet<>();
  private List<String> mountErrors = List.of();
  private boolean isBlocked;

  /// @param requiresReferences the cluster's setting, which an annotation of the pod overrides
  /// @param readyDelay another such setting
  PodRuntime(
      Pod pod,
      boolean requiresReferences,
      Duration readyDelay,
      Lookup objects,
      Processes processes) {
    this.pod = pod;
    this.readyDelay = readyDelay;
    Optional<Boolean> annotation = new PodRules(pod).requiresReferences();
    this.requiresReferences = annotation.orElse(requiresReferences);
    this.checksReferences = annotation.orElse(true);
    Lookup recording =
        reference -> {
          read.add(reference);
          return objects.find(reference);
        };
    this.data = new PodData(recording, new PodDataLimit(processes.memory()));
    this.ofCommands = new PodDataLimit(processes.memory());
    this.processes = processes;
  }

  /// Returns whether all volumes can be mounted.
  boolean mountVolumes() {
    List<String> errors =
        checksReferences
            ? VolumeFiles.mountErrors(
                pod, data, volume -> localProcesses().suppliesVolume(pod, volume))
            : List.of();
    if (checksReferences) {
      ignored.addAll(VolumeFiles.unsimulatedSources(pod));
    }
    if (!requiresReferences) {
      ignored.addAll(errors);
      return true;
    }
    mountErrors = errors;
    isBlocked |= !mountErrors.isEmpty();
    return mountErrors.isEmpty();
  }

  /// Returns why a container cannot be created.
  Optional<String> configError(Container container) {
    Optional<String> error =
        checksReferences ? Environment.error(pod, container, data) : Optional.empty();
    if (!requiresReferences) {
      error.ifPresent(ignored::add);
      return Optional.empty();
    }
    isBlocked |= error.isPresent();
    return error;
  }

  /// Returns why a kubelet would not have let the pod go on; nothing if it waits here too.
  List<String> ignored() {
    return isBlocked ? List.of() : List.copyOf(ignored);
  }

  Optional<Processes.Outcome> outcome(PodContainer container) {
    return processes.outcome(container, Instant.EPOCH, ofCommands);
  }

  /// Returns the exit code of a running container if an attached client has ended it.
  Optional<Integer> exitCode(ContainerStatus status) {
    String id = status.containerID();
    return id.isEmpty() ? Optional.empty() : processes.exitCode(pod.key(), id);
  }

  Duration readyDelay() {
    return readyDelay;
  }

  LocalProcesses localProcesses() {
    return processes.local();
  }

  /// Returns why [#mountVolumes] failed.
  List<String> mountErrors() {
    return mountErrors;
  }

  /// Returns the objects whose change may let the pod go on; none if it does not wait.
  Set<Reference> awaited() {
    return isBlocked ? read : Set.of();
  }
}
