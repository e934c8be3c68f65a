package io.binnacle.servertests.fuzz;

import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.Set;

/// An object that a request has read or written, and the verbs of which one allows that.
record Touched(String kind, String namespace, String name, Set<String> verbs) {
  private static final Set<String> CREATED = Set.of("create");

  /// `create` is the verb of subresources that change their object, too, such as `binding`.
  private static final Set<String> CHANGED =
      Set.of("create", "update", "patch", "delete", "deletecollection");

  private static final Set<String> WATCHED = Set.of("watch");

  /// Who writes an object is told it.
  private static final Set<String> READ =
      Set.of("get", "list", "create", "update", "patch", "delete", "deletecollection");

  /// Verbs that concern more than the object that is named.
  private static final Set<String> OF_COLLECTIONS =
      Set.of("create", "list", "watch", "deletecollection");

  static Touched written(ObjectValue object, boolean created) {
    return of(object, created ? CREATED : CHANGED);
  }

  static Touched read(ObjectValue object, boolean watched) {
    return of(object, watched ? WATCHED : READ);
  }

  private static Touched of(ObjectValue object, Set<String> verbs) {
    return new Touched(
        object.text("kind").orElse(""),
        object.text("metadata", "namespace").orElse(""),
        object.text("metadata", "name").orElse(""),
        verbs);
  }

  /// Whether who may do what was asked may do this.
  boolean allowedBy(AccessRequest question) {
    if (!(question instanceof ResourceAccess asked)) {
      return false;
    }
    if (asked.resource().equals("services") && kind.equals("IPAddress")) {
      // Each service takes addresses of its own.
      return true;
    }
    // Rights in a namespace are rights to the Namespace itself, and to nothing else outside.
    String place = kind.equals("Namespace") ? name : namespace;
    return verbs.contains(asked.verb())
        && concernedBy(asked)
        && (asked.namespace().isEmpty() || asked.namespace().equals(place))
        && (asked.name().isEmpty()
            ? OF_COLLECTIONS.contains(asked.verb())
            : asked.name().equals(name));
  }

  private boolean concernedBy(ResourceAccess asked) {
    return Walk.CATALOG
        .find(new GroupVersionResource(asked.group(), asked.version(), asked.resource()))
        .map(resource -> resource.kind().kind())
        .filter(asks -> (asks.equals("Binding") ? "Pod" : asks).equals(kind))
        .isPresent();
  }
}
