package io.binnacle.views;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// An unmodifiable list that converts the items of a JSON array whenever they are read. An item of
/// another type reads as the zero value. Thread-safe.
///
/// ```java
/// spec.withContainers(spec.containers().map(container -> container.withImagePullPolicy("Always")));
/// ```
///
/// @param <T> the type of the items
public final class ListView<T> extends AbstractList<T> implements RandomAccess {
  private final ListValue json;
  private final FieldType<T> itemType;

  ListView(ListValue json, FieldType<T> itemType) {
    this.json = json;
    this.itemType = itemType;
  }

  /// Returns the JSON behind this list.
  public ListValue json() {
    return json;
  }

  @Override
  public int size() {
    return json.size();
  }

  @Override
  public T get(int index) {
    T item = itemType.read(json.get(index));
    return item == null ? itemType.zero() : item;
  }

  /// The iterator of `AbstractList` serves many classes, so the JIT cannot inline its calls.
  @Override
  public Iterator<T> iterator() {
    return new Items();
  }

  private final class Items implements Iterator<T> {
    private int index;

    @Override
    public boolean hasNext() {
      return index < size();
    }

    @Override
    public T next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return get(index++);
    }
  }

  /// Returns the first item that matches.
  public Optional<T> find(Predicate<? super T> predicate) {
    for (int i = 0; i < size(); i++) {
      T item = get(i);
      if (predicate.test(item)) {
        return Optional.of(item);
      }
    }
    return Optional.empty();
  }

  /// Whether an item matches.
  public boolean anyMatch(Predicate<? super T> predicate) {
    return find(predicate).isPresent();
  }

  /// Returns the items that match.
  public ListView<T> filter(Predicate<? super T> predicate) {
    List<Value> items = new ArrayList<>();
    for (int i = 0; i < size(); i++) {
      if (predicate.test(get(i))) {
        items.add(json.get(i));
      }
    }
    return new ListView<>(new ListValue(items), itemType);
  }

  /// Returns a list in which each item is replaced by what a function returns for it.
  public ListView<T> map(UnaryOperator<T> change) {
    List<Value> items = new ArrayList<>(size());
    for (int i = 0; i < size(); i++) {
      items.add(itemType.write(change.apply(get(i))));
    }
    return new ListView<>(new ListValue(items), itemType);
  }

  /// Returns a list with one more item at its end.
  public ListView<T> plus(T item) {
    List<Value> items = new ArrayList<>(json.items());
    items.add(itemType.write(item));
    return new ListView<>(new ListValue(items), itemType);
  }

  /// Views of equal JSON are equal without converting it, and at once if they share it.
  @Override
  public boolean equals(@Nullable Object other) {
    return (other instanceof ListView<?> that
            && itemType.equals(that.itemType)
            && json.equals(that.json))
        || super.equals(other);
  }

  @Override
  @SuppressWarnings("RedundantOverride") // Belongs with equals.
  public int hashCode() {
    return super.hashCode();
  }

  record Type<T>(FieldType<T> itemType) implements FieldType<List<T>> {
    @Override
    public @Nullable List<T> read(Value json) {
      return json instanceof ListValue list ? new ListView<>(list, itemType) : null;
    }

    @Override
    public Value write(List<T> value) {
      if (value instanceof ListView<T> view && view.itemType.equals(itemType)) {
        return view.json;
      }
      List<Value> items = new ArrayList<>(value.size());
      for (T item : value) {
        items.add(itemType.write(item));
      }
      return new ListValue(items);
    }

    @Override
    public List<T> zero() {
      return List.of();
    }
  }
}
