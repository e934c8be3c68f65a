package io.binnacle.controllermanager;

import io.binnacle.apimachinery.memory.MemoryBudget;
import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;

/// Runs a reconciliation within the memory budget, so that one whose objects are too large fails
/// alone. The reconciliations of a namespace share one limit.
final class ReconcileMemory {
  /// The number of workers limits how many reconciliations run.
  private static final int ALLOWANCE = 1 << 20;

  private ReconcileMemory() {}

  static Result reconcile(
      MemoryBudget budget, Controller controller, ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    try (RequestMemory memory = budget.open("controllers of " + key.namespace(), ALLOWANCE)) {
      return memory.<Result, Exception>during(() -> controller.reconcile(key, client));
    } catch (SpiException | InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception undeclared) {
      throw new IllegalStateException(undeclared);
    }
  }
}
