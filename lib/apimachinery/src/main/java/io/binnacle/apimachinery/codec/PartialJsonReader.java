package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Reads some members of stored objects and skips the rest, which is much faster than reading all
/// of a large object. Immutable and thread-safe.
public final class PartialJsonReader {
  private final Selection selection;

  /// Whether the selected members are read; if false, all others are.
  private final boolean readsSelected;

  private PartialJsonReader(Selection selection, boolean readsSelected) {
    this.selection = selection;
    this.readsSelected = readsSelected;
  }

  /// Reads only the members at these paths, such as `metadata.labels`. A path leads through all
  /// items of a list.
  public static PartialJsonReader only(String... paths) {
    return new PartialJsonReader(Selection.of(paths), /* readsSelected= */ true);
  }

  /// Reads all members but those at these paths.
  public static PartialJsonReader without(String... paths) {
    return new PartialJsonReader(Selection.of(paths), /* readsSelected= */ false);
  }

  /// The members that the paths name at one level. A member without further members is selected as
  /// a whole.
  private record Selection(Map<String, Selection> members) {
    static Selection of(String... paths) {
      Selection root = new Selection(new LinkedHashMap<>());
      for (String path : paths) {
        if (Stream.of(paths).anyMatch(outer -> path.startsWith(outer + "."))) {
          continue;
        }
        Selection current = root;
        for (String name : path.split("\\.", -1)) {
          current =
              current.members.computeIfAbsent(name, _ -> new Selection(new LinkedHashMap<>()));
        }
      }
      return root;
    }

    boolean isWhole() {
      return members.isEmpty();
    }
  }

  /// Reads the members of an object that this server stored.
  public ObjectValue read(byte[] stored) {
    return JsonReader.readStored(filter(stored));
  }

  /// Returns the JSON that [#read] would parse.
  public byte[] filter(byte[] stored) {
    Filter filter = new Filter(stored);
    filter.copyValue(selection);
    return filter.output.toByteArray();
  }

  /// Copies the members that are read. Each method starts at [#position] and moves it past what it
  /// has copied or skipped.
  private final class Filter {
    private final byte[] json;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream(256);
    private int position;

    /// The nesting depth of the value that is being copied.
    private int depth;

    Filter(byte[] json) {
      this.json = json;
    }

    /// Copies a value, except for the members that are to be skipped.
    void copyValue(Selection selected) {
      skipSpaces();
      switch (json[position]) {
        case '{' -> {
          depth++;
          copyObject(selected);
          depth--;
        }
        case '[' -> {
          depth++;
          copyList(selected);
          depth--;
        }
        default -> copyWhole();
      }
    }

    private void copyObject(Selection selected) {
      output.write('{');
      position++;
      boolean first = true;
      int missing = selected.members().size();
      for (skipSpaces(); json[position] != '}'; skipSeparator()) {
        if (readsSelected && missing == 0 && depth == 1) {
          break; // All selected members have been copied.
        }
        int start = position;
        skipString();
        String name = new String(json, start + 1, position - start - 2, StandardCharsets.UTF_8);
        skipSpaces();
        position++; // The colon.
        Selection member = selected.members().get(name);
        missing -= member == null ? 0 : 1;
        boolean isCopied = member == null ? !readsSelected : readsSelected || !member.isWhole();
        if (!isCopied) {
          skipValue();
          continue;
        }
        if (!first) {
          output.write(',');
        }
        first = false;
        output.write(json, start, position - start);
        if (member == null || member.isWhole()) {
          copyWhole();
        } else {
          copyValue(member);
        }
      }
      output.write('}');
      position++;
    }

    private void copyList(Selection selected) {
      output.write('[');
      position++;
      boolean first = true;
      for (skipSpaces(); json[position] != ']'; skipSeparator()) {
        if (!first) {
          output.write(',');
        }
        first = false;
        copyValue(selected);
      }
      output.write(']');
      position++;
    }

    private void copyWhole() {
      int start = position;
      skipValue();
      output.write(json, start, position - start);
    }

    private void skipValue() {
      skipSpaces();
      int levels = 0;
      do {
        switch (json[position]) {
          case '"' -> skipString();
          case '{', '[' -> {
            levels++;
            position++;
          }
          case '}', ']' -> {
            levels--;
            position++;
          }
          default -> position++;
        }
      } while (levels > 0 || !isEndOfValue());
    }

    /// Returns whether a value ends at [#position], provided that all its brackets are closed.
    private boolean isEndOfValue() {
      return position == json.length
          || switch (json[position]) {
            case ',', '}', ']' -> true;
            default -> false;
          };
    }

    private void skipString() {
      position++;
      while (json[position] != '"') {
        position += json[position] == '\\' ? 2 : 1;
      }
      position++;
    }

    private void skipSeparator() {
      skipSpaces();
      if (json[position] == ',') {
        position++;
        skipSpaces();
      }
    }

    private void skipSpaces() {
      while (json[position] <= ' ' && json[position] >= 0) {
        position++;
      }
    }
  }
}
