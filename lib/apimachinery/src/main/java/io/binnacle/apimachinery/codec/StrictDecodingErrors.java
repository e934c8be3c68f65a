package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.error.FieldError;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the errors of strict decoding (`fieldValidation=Strict` or `Warn`) in document order:
/// unknown fields, and duplicates of known ones. Nothing below an unknown field is reported, as in
/// Go's decoder.
///
/// It reads the document again: the unknown fields are known only after parsing, and the tree has
/// neither the positions of duplicates nor the values that they replaced.
final class StrictDecodingErrors {
  private final JsonTokenizer tokens;
  private final Set<String> unknown;

  /// The hash codes of [#unknown]. The path of a field becomes text only if its hash code is one of
  /// them.
  private final Set<Integer> unknownHashes;

  private final Set<String> errors = new LinkedHashSet<>();
  private final PathBudget lookups = new PathBudget();
  private final PathBudget paths = new PathBudget();

  private StrictDecodingErrors(byte[] json, Set<String> unknown) {
    this.tokens = new JsonTokenizer(json);
    this.unknown = unknown;
    this.unknownHashes = unknown.stream().map(String::hashCode).collect(Collectors.toSet());
  }

  /// @param json a document that is known to be well-formed
  /// @param unknown the paths of fields that the document's type does not have
  static List<String> find(byte[] json, Collection<String> unknown) throws MalformedException {
    // The client chooses the names, and Set.copyOf takes quadratic time for equal hash codes.
    StrictDecodingErrors finder = new StrictDecodingErrors(json, new HashSet<>(unknown));
    finder.searchValue(Path.ROOT);
    return List.copyOf(finder.errors);
  }

  private void searchValue(Path path) throws MalformedException {
    if (tokens.tryRead('{')) {
      searchMembers(path);
    } else if (tokens.tryRead('[')) {
      searchItems(path);
    } else {
      tokens.skipValue();
    }
  }

  private void searchItems(Path path) throws MalformedException {
    int index = 0;
    for (boolean more = !tokens.tryRead(']'); more; more = tokens.hasMore(']')) {
      searchValue(path.item(index++));
    }
  }

  private void searchMembers(Path path) throws MalformedException {
    Set<String> seenNames = new HashSet<>();
    for (boolean more = !tokens.tryRead('}'); more; more = tokens.hasMore('}')) {
      String name = tokens.readName();
      Path member = path.member(name);
      if (unknownHashes.contains(member.hash)
          && lookups.isLeft()
          && unknown.contains(lookups.spend(member.toString()))) {
        report("unknown field ", member);
        tokens.skipValue();
      } else {
        if (!seenNames.add(name)) {
          report("duplicate field ", member);
        }
        searchValue(member);
      }
    }
  }

  private void report(String error, Path member) {
    if (errors.size() < JsonReader.MAX_STRICT_ERRORS && paths.isLeft()) {
      errors.add(error + FieldError.quote(paths.spend(member.toString())));
    }
  }

  /// The path of a value. It becomes text only when needed: in a deep document the texts of all
  /// paths would be far longer than the document.
  ///
  /// @param parent the path of the enclosing value; empty for the root
  /// @param step the text that this path adds to its parent's
  /// @param hash the hash code that the path's text would have
  private record Path(List<Path> parent, String step, int hash) {
    static final Path ROOT = new Path(List.of(), "", 0);

    Path member(String name) {
      return with(parent.isEmpty() ? name : "." + name);
    }

    Path item(int index) {
      return with("[" + index + "]");
    }

    private Path with(String suffix) {
      // String.hashCode of `a + b` is that of `a`, times 31 for each char of `b`, plus that of `b`.
      int shifted = hash;
      for (int i = 0; i < suffix.length(); i++) {
        shifted *= 31;
      }
      return new Path(List.of(this), suffix, shifted + suffix.hashCode());
    }

    @Override
    public String toString() {
      Deque<String> steps = new ArrayDeque<>();
      for (Path at = this; !at.parent.isEmpty(); at = at.parent.getFirst()) {
        steps.push(at.step);
      }
      return String.join("", steps);
    }
  }
}
