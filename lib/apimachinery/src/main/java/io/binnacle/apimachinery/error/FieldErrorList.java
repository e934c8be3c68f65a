package io.binnacle.apimachinery.error;

import java.util.ArrayList;
import java.util.List;

/// Collects the validation errors of one object up to a total size, since each may print a value as
/// large as the whole object. Used by one thread.
public final class FieldErrorList {
  /// The limit in characters: as many as the largest request has bytes.
  private static final int MAX_LENGTH = 3 << 20;

  private final List<FieldError> list;
  private long length;

  public FieldErrorList() {
    this(new ArrayList<>());
  }

  /// @param list the list to fill
  public FieldErrorList(List<FieldError> list) {
    this.list = list;
  }

  /// Whether there is room for another error.
  public boolean hasRoom() {
    return length <= MAX_LENGTH;
  }

  public void add(FieldError error) {
    if (!hasRoom()) {
      return;
    }
    list.add(error);
    length += error.path().length() + error.body().length();
    if (!hasRoom()) {
      list.add(
          new FieldError(FieldError.Type.TOO_MANY, "", "too many errors; further errors omitted"));
    }
  }

  public void addAll(List<FieldError> errors) {
    for (int i = 0; i < errors.size(); i++) {
      add(errors.get(i));
    }
  }

  public List<FieldError> toList() {
    return List.copyOf(list);
  }
}
