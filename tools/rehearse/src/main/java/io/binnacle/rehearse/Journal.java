package io.binnacle.rehearse;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.storage.ObservedStore;
import io.binnacle.explore.state.ClusterState;
import io.binnacle.explore.state.ClusterStateRecorder;
import io.binnacle.explore.state.IgnoredFields;
import io.binnacle.explore.state.ObjectWrite;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.request.RequestInfo.ResourceInfo;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Follows the commits of a copy: when something last changed, and from [#startRecording] on, what
/// has changed and who did it. Thread-safe.
final class Journal implements ObservedStore.CommitListener {
  /// Resources that change all the time, or that only repeat what other objects say.
  static final Set<String> NOISE =
      Set.of(
          "events",
          "events.events.k8s.io",
          "leases.coordination.k8s.io",
          "ipaddresses.networking.k8s.io");

  private static final Bytes OBJECTS = Bytes.utf8(StorageKeys.ROOT);
  private static final Bytes PODS = Bytes.utf8(StorageKeys.ROOT + "pods/");
  private static final List<Bytes> NOISY_KEYS =
      List.of(Bytes.utf8(StorageKeys.ROOT + "events/"), Bytes.utf8(StorageKeys.ROOT + "leases/"));

  private final ClusterStateRecorder objects =
      new ClusterStateRecorder(new IgnoredFields(List.of()));
  private final Set<Bytes> loaded = new HashSet<>();
  private final Set<String> crashingPods = new HashSet<>();
  private final List<PodChange> podChanges = new ArrayList<>();
  private final Supplier<Instant> now;
  private final StandIns standIns;
  private Stage stage = Stage.LOADING;
  private Instant lastChange = Instant.MIN;
  private long changes;

  private enum Stage {
    LOADING,
    SETTLING,
    RECORDING
  }

  /// @param request the command's request that has made the change; empty for a controller's
  record PodChange(long revision, PodState state, Optional<ResourceInfo> request) {}

  Journal(Supplier<Instant> now, StandIns standIns) {
    this.now = now;
    this.standIns = standIns;
  }

  synchronized void startSettling() {
    stage = Stage.SETTLING;
    noteChange();
  }

  synchronized void startRecording() {
    stage = Stage.RECORDING;
  }

  @Override
  public synchronized void committed(Commit commit, CommitResult.Committed result) {
    for (int i = 0; i < commit.changes().size(); i++) {
      Change change = commit.changes().get(i);
      Bytes key = change.key();
      if (stage == Stage.LOADING) {
        loaded.add(key);
      } else if (key.startsWith(PODS)
          || (stage == Stage.RECORDING
              && key.startsWith(OBJECTS)
              && NOISY_KEYS.stream().noneMatch(key::startsWith))) {
        Optional<ObjectValue> before = result.previous().get(i).map(entry -> parse(entry.value()));
        Optional<ObjectValue> after =
            change instanceof Change.Put put ? Optional.of(parse(put.value())) : Optional.empty();
        if (key.startsWith(PODS) && after.or(() -> before).isPresent()) {
          notePod(result.revision(), before, after);
        }
        if (stage == Stage.RECORDING) {
          record(key.startsWith(PODS), before, after);
        }
      }
    }
  }

  private static ObjectValue parse(Bytes stored) {
    return JsonReader.readStored(stored.unsafeArray());
  }

  private void notePod(long revision, Optional<ObjectValue> before, Optional<ObjectValue> after) {
    Optional<PodState> earlier = before.map(this::stateOf);
    PodState state = after.map(this::stateOf).orElseGet(() -> earlier.orElseThrow().removed());
    if (after.isEmpty() || !earlier.map(this::withHistory).equals(Optional.of(state))) {
      noteChange();
      if (stage == Stage.RECORDING) {
        podChanges.add(new PodChange(revision, state, CommandTraffic.currentRequest()));
      }
    }
  }

  /// A Pod in a crash loop never counts as ready, or a copy would never come to rest.
  synchronized PodState stateOf(ObjectValue pod) {
    return withHistory(PodState.of(pod));
  }

  private PodState withHistory(PodState state) {
    if (state.isCrashing()) {
      crashingPods.add(state.uid());
    }
    return crashingPods.contains(state.uid()) ? state.crashing() : state;
  }

  /// Records all that the command writes, and what controllers delete besides Pods.
  private void record(boolean isPod, Optional<ObjectValue> before, Optional<ObjectValue> after) {
    Optional<ResourceInfo> request = CommandTraffic.currentRequest();
    boolean isDeletion = before.isPresent() && after.map(Metadata::isBeingDeleted).orElse(true);
    boolean isEviction = request.filter(CommandTraffic::isEviction).isPresent();
    if (request.isPresent() ? !isEviction : isDeletion && !isPod) {
      objects
          .prepare(
              request.isPresent() ? ObjectWrite.Author.STEP : ObjectWrite.Author.BUILT_IN,
              request.map(info -> info.resource().qualifiedResource()).orElse(""),
              before,
              after)
          .ifPresent(
              write -> {
                objects.add(write);
                noteChange();
              });
    }
    after.ifPresent(object -> standIns.noteWrite(before, object));
  }

  /// Starts the quiet time again.
  synchronized void noteChange() {
    changes++;
    lastChange = now.get();
  }

  /// Returns a number that each change raises.
  synchronized long changes() {
    return changes;
  }

  synchronized Duration quietTime() {
    return Duration.between(lastChange, now.get());
  }

  synchronized boolean hasLoaded(String key) {
    return loaded.contains(Bytes.utf8(key));
  }

  /// Returns the changes in the order of the store.
  synchronized List<PodChange> podChanges() {
    return podChanges.stream().sorted(Comparator.comparingLong(PodChange::revision)).toList();
  }

  ClusterState objects() {
    return objects.state();
  }
}
