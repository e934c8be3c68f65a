package io.binnacle.kernel.registry;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/// An object whose value is parsed when it is read. Code that keeps many objects should keep their
/// handles, since a value takes several times as much memory. Immutable and thread-safe.
public interface ObjectHandle {

  ObjectKey key();

  long revision();

  /// The object, with its resourceVersion.
  ObjectValue value();

  /// Estimates the memory that each call of [#value] may take.
  default long heapSize() {
    return 0;
  }

  /// Returns an unmodifiable list of the values, each of which is parsed when it is read.
  static List<ObjectValue> valuesOf(List<? extends ObjectHandle> objects) {
    return new Values(objects);
  }

  /// The values of a list of objects.
  final class Values extends AbstractList<ObjectValue> implements RandomAccess {
    private final List<? extends ObjectHandle> objects;

    private Values(List<? extends ObjectHandle> objects) {
      this.objects = objects;
    }

    @Override
    public ObjectValue get(int index) {
      return objects.get(index).value();
    }

    @Override
    public int size() {
      return objects.size();
    }
  }
}
