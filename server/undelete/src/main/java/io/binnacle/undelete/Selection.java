package io.binnacle.undelete;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.registry.UnreadableValue;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Selects, from a stream of stored objects, the targets and all that is deleted with them: the
/// contents of a namespace, the objects of a CRD, and the dependents of any of these. It keeps the
/// names of objects that have owners, and no values. Not thread-safe.
final class Selection {
  private static final PartialJsonReader IDENTITY =
      PartialJsonReader.only(
          "apiVersion",
          "kind",
          "metadata.namespace",
          "metadata.name",
          "metadata.uid",
          "metadata.deletionTimestamp",
          "metadata.ownerReferences");
  private static final Bytes OBJECTS = Bytes.utf8(StorageKeys.ROOT);
  private static final Bytes EVENTS = Bytes.utf8(StorageKeys.ROOT + "events/");
  private static final Bytes JSON_START = Bytes.utf8("{");
  private static final long BYTES_PER_DEPENDENT = 512;

  private final List<ObjectRef> targets;
  private final RequestMemory memory;
  private final Map<String, List<Member>> dependentsByOwner = new HashMap<>();
  private final List<Member> direct = new ArrayList<>();
  private final Set<String> namespaces = new HashSet<>();
  private final Set<String> unreadable = new TreeSet<>();

  record Member(Bytes key, String uid) {}

  Selection(List<ObjectRef> targets, RequestMemory memory) {
    this.targets = targets;
    this.memory = memory;
  }

  /// Events expire, and say nothing about the present.
  static boolean isCandidate(Bytes key) {
    return key.startsWith(OBJECTS) && !key.startsWith(EVENTS);
  }

  /// Whether a value is neither encrypted nor the mark of one that cannot be read.
  static boolean isObject(Bytes value) {
    return value.startsWith(JSON_START) && UnreadableValue.reasonOf(value).isEmpty();
  }

  /// Returns the fields that tell which object a plain value is, who owns it, and if it terminates.
  static ObjectValue identityOf(Bytes value) {
    return IDENTITY.read(value.unsafeArray());
  }

  /// @return whether the object is selected whatever follows
  boolean add(Bytes key, ObjectValue identity) {
    ObjectRef object = ObjectRef.of(identity);
    Member member = new Member(key, Metadata.uid(identity));
    String path = key.utf8();
    if (targets.stream()
        .anyMatch(target -> target.equals(object) || target.contains(path, object.namespace()))) {
      memory.reserve(BYTES_PER_DEPENDENT);
      direct.add(member);
      namespaces.add(object.namespace());
      return true;
    }
    for (ObjectValue owner : identity.objects("metadata", "ownerReferences")) {
      memory.reserve(BYTES_PER_DEPENDENT);
      dependentsByOwner
          .computeIfAbsent(owner.text("uid").orElse(""), _ -> new ArrayList<>())
          .add(member);
    }
    return false;
  }

  /// Notes an object that cannot be decrypted.
  void addUnreadable(Bytes key) {
    memory.reserve(BYTES_PER_DEPENDENT);
    unreadable.add(key.utf8());
  }

  /// Returns the objects that are selected only because of their owners.
  Set<Member> dependents() {
    Set<Member> found = new HashSet<>();
    Deque<Member> owners = new ArrayDeque<>(direct);
    while (!owners.isEmpty()) {
      dependentsByOwner.getOrDefault(owners.pop().uid(), List.of()).stream()
          .filter(found::add)
          .forEach(owners::push);
    }
    return found;
  }

  /// Returns the keys of the objects that cannot be decrypted, and that may belong to the targets.
  List<String> unreadable() {
    return unreadable.stream().filter(this::mayBelong).toList();
  }

  private boolean mayBelong(String key) {
    List<String> segments = List.of(key.split("/")).reversed();
    String namespace = segments.get(1);
    return namespaces.contains(namespace)
        || targets.stream()
            .anyMatch(
                target ->
                    target.contains(key, namespace)
                        || (target.name().equals(segments.getFirst())
                            && (target.namespace().isEmpty()
                                || target.namespace().equals(namespace))));
  }
}
