package io.binnacle.cli.undelete;

import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;
import io.binnacle.undelete.ObjectRestorer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Carries out a plan. Whenever it ends, nothing that it has restored is garbage, and another run
/// continues. Confined to one thread.
final class Undeletion {
  private final UndeleteClient client;
  private final List<ObjectRef> targets;

  /// The objects that are back, and held, with their paths.
  private final Map<ObjectRef, String> held = new HashMap<>();

  private final List<ObjectRef> recreated = new ArrayList<>();

  private interface Step {
    boolean run() throws SpiException;
  }

  Undeletion(UndeleteClient client, List<ObjectRef> targets) {
    this.client = client;
    this.targets = targets;
  }

  /// Returns the objects that a controller has created anew before they could be restored.
  List<ObjectRef> run(Plan plan) throws SpiException {
    List<Copy> order = RestoreOrder.of(plan.copies());
    restoreAll(order);
    // While a target is held, a new run looks at all the others again.
    for (Copy copy :
        order.stream()
            .filter(each -> held.containsKey(each.name()))
            .sorted(Comparator.comparing(each -> targets.contains(each.name())))
            .toList()) {
      retried(copy, () -> release(Objects.requireNonNull(held.get(copy.name()))));
    }
    return List.copyOf(recreated);
  }

  private void restoreAll(List<Copy> order) throws SpiException {
    // These wait for their namespace, for a conversion webhook whose workload comes later, or for
    // what does.
    List<Copy> postponed = new ArrayList<>();
    Set<String> awaitedOwners = new HashSet<>();
    for (Copy copy : order) {
      if (awaitedOwners.contains(copy.uid())
          || !retried(copy, () -> restore(copy, /* mayPostpone= */ true))) {
        postponed.add(copy);
        Hold.ownersOf(copy.object())
            .forEach(owner -> awaitedOwners.add(owner.text("uid").orElse("")));
      }
    }
    for (Copy copy : postponed) {
      retried(copy, () -> restore(copy, /* mayPostpone= */ false));
    }
  }

  /// @return false if it is postponed
  private boolean restore(Copy copy, boolean mayPostpone) throws SpiException {
    boolean needsHold =
        targets.contains(copy.name())
            || !copy.object().items("metadata", "ownerReferences").isEmpty();
    ApiResponse response = client.tryRestore(needsHold ? Hold.putOn(copy.object()) : copy.object());
    if (mayPostpone && UndeleteClient.needsWebhook(response)) {
      return false;
    }
    ObjectRestorer.Result result = response.as(ObjectRestorer.Result.class);
    if (result.rejection().isPresent()) {
      throw failure(copy, result.rejection().get());
    }
    String path =
        result.path().orElseThrow(() -> new ClientException("the server does not serve its kind"));
    if (mayPostpone && result.metadata().isEmpty()) {
      return false;
    }
    ObjectValue current =
        ObjectValue.of(
            "metadata",
            result
                .metadata()
                .orElseThrow(() -> new ClientException("its namespace does not exist")));
    if (!Metadata.uid(current).equals(copy.uid())) {
      if (!Planner.isOfEveryNamespace(copy.name())) {
        throw failure(copy, "another object has just taken its name");
      }
      recreated.add(copy.name());
    } else if (Hold.isOn(current)) {
      held.put(copy.name(), path);
    }
    return true;
  }

  private boolean release(String path) throws ClientException {
    Optional<ObjectValue> current = client.get(path).filter(Hold::isOn);
    if (current.isPresent()) {
      client.tryPatch(path, Hold.removalFrom(current.get()));
    }
    return true;
  }

  /// Outlasts an election, a CRD that is not served yet, and a webhook whose Pods are starting.
  private static boolean retried(Copy copy, Step step) throws SpiException {
    Deadline deadline = Deadline.after(UndeleteClient.PATIENCE);
    while (true) {
      try {
        return step.run();
      } catch (ClientException e) {
        if (deadline.passed()) {
          throw failure(copy, String.valueOf(e.getMessage()));
        }
        UndeleteClient.pause();
      }
    }
  }

  private static SpiException failure(Copy copy, String reason) {
    return CommandErrors.failure(
        TerminalText.escaped(
            "cannot restore %s: %s; what is back stays, and the same command continues from here"
                .formatted(copy.name(), reason)));
  }
}
