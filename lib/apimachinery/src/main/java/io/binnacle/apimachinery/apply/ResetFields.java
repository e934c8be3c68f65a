package io.binnacle.apimachinery.apply;

import java.util.List;
import java.util.Optional;

/// The fields that an endpoint resets to their old values. No manager comes to own them through
/// this endpoint (`GetResetFields` of upstream's strategies). Immutable.
public sealed interface ResetFields {

  /// Resets nothing.
  ResetFields NONE = new ResetOnly(FieldSet.EMPTY);

  /// Returns the filter that resets these fields, each written like `metadata.labels`.
  static ResetFields only(String... paths) {
    FieldSet fields = FieldSet.EMPTY;
    for (String path : paths) {
      fields = fields.union(FieldSet.ofNames(path.split("\\.", -1)));
    }
    return new ResetOnly(fields);
  }

  /// Returns the fields of a set that the endpoint does not reset.
  FieldSet filter(FieldSet set);

  /// Resets these fields and all below them.
  record ResetOnly(FieldSet fields) implements ResetFields {
    @Override
    public FieldSet filter(FieldSet set) {
      return set.recursiveDifference(fields);
    }
  }

  /// Resets all fields except those that match, and the fields below them.
  record ResetAllExcept(SetMatcher matcher) implements ResetFields {
    @Override
    public FieldSet filter(FieldSet set) {
      return matcher.filter(set);
    }
  }

  /// Matches field paths by their beginning, as `fieldpath.SetMatcher` of structured-merge-diff
  /// does.
  ///
  /// @param wildcard whether everything from here on matches
  /// @param members matchers of the next path element
  record SetMatcher(boolean wildcard, List<MemberMatcher> members) {
    static final SetMatcher WILDCARD = new SetMatcher(/* wildcard= */ true, List.of());

    public SetMatcher {
      members = List.copyOf(members);
    }

    /// Matches paths that begin with these names; `*` stands for any element.
    public static SetMatcher prefix(String... names) {
      SetMatcher matcher = WILDCARD;
      for (int i = names.length - 1; i >= 0; i--) {
        Optional<PathElement> element =
            names[i].equals("*")
                ? Optional.empty()
                : Optional.of(new PathElement.FieldName(names[i]));
        matcher =
            new SetMatcher(/* wildcard= */ false, List.of(new MemberMatcher(element, matcher)));
      }
      return matcher;
    }

    /// Returns a matcher for the paths that this or the other matcher matches.
    public SetMatcher merge(SetMatcher other) {
      if (wildcard || other.wildcard) {
        return WILDCARD;
      }
      List<MemberMatcher> merged = new java.util.ArrayList<>(members);
      for (MemberMatcher member : other.members) {
        int same = 0;
        while (same < merged.size() && !merged.get(same).element().equals(member.element())) {
          same++;
        }
        if (same < merged.size()) {
          merged.set(
              same,
              new MemberMatcher(member.element(), merged.get(same).child().merge(member.child())));
        } else {
          merged.add(member);
        }
      }
      return new SetMatcher(/* wildcard= */ false, merged);
    }

    FieldSet filter(FieldSet set) {
      if (wildcard) {
        return set;
      }
      FieldSet.Builder kept = new FieldSet.Builder();
      for (PathElement member : set.members()) {
        if (members.stream().anyMatch(matcher -> matcher.matches(member))) {
          kept.addMember(member);
        }
      }
      for (int i = 0; i < set.parentCount(); i++) {
        PathElement parent = set.parentAt(i);
        FieldSet child = set.childAt(i);
        members.stream()
            .filter(matcher -> matcher.matches(parent))
            .findFirst()
            .ifPresent(matcher -> kept.addBelow(parent, matcher.child().filter(child)));
      }
      return kept.build();
    }
  }

  /// Matches one path element, and the elements below it by another matcher.
  ///
  /// @param element the path element; empty for any
  /// @param child matches the path elements below
  record MemberMatcher(Optional<PathElement> element, SetMatcher child) {
    boolean matches(PathElement other) {
      return element.isEmpty() || element.get().compareTo(other) == 0;
    }
  }
}
