package io.binnacle.views;

import io.binnacle.spi.value.ObjectValue;
import org.jspecify.annotations.Nullable;

/// The view of an object whose kind is unknown or does not matter.
public final class AnyObject extends ApiObject<AnyObject> {
  private AnyObject(@Nullable ObjectValue json) {
    super(json);
  }

  public static AnyObject of(ObjectValue json) {
    return new AnyObject(json);
  }

  @Override
  protected AnyObject wrap(@Nullable ObjectValue json) {
    return new AnyObject(json);
  }
}
