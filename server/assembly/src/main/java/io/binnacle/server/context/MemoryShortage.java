package io.binnacle.server.context;

import java.util.function.BooleanSupplier;

/// Whether the server must reject requests that add data. The program that runs the server decides
/// this, once the server exists. Thread-safe.
public final class MemoryShortage implements BooleanSupplier {
  private volatile BooleanSupplier condition = () -> false;

  public void setCondition(BooleanSupplier isShort) {
    condition = isShort;
  }

  @Override
  public boolean getAsBoolean() {
    return condition.getAsBoolean();
  }
}
