package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.FieldChange;
import io.binnacle.spi.value.ObjectValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a change in one line of plain words, such as `scaled from 3 to 4`.
final class ChangeDescription {
  private static final int MAX_PHRASES = 4;

  private ChangeDescription() {}

  /// Returns a text that is never empty.
  ///
  /// @param showsValues whether it may quote the values of fields
  static String of(Revision revision, List<FieldChange> changes, boolean showsValues) {
    ObjectValue object = revision.latest();
    if (revision.before().isEmpty()) {
      return Phrase.main(creation(object)).text();
    }
    if (revision.after().isEmpty() || revision.beginsDeletion()) {
      return Phrase.main(deletion(revision)).text();
    }
    if (revision.isBinding()) {
      return Phrase.main("bound to node " + object.text("spec", "nodeName").orElse("")).text();
    }
    ObjectValue old = revision.before().get();
    StatusPhrases status = new StatusPhrases(old, object);
    FieldPhrases fields = new FieldPhrases(showsValues);
    List<Phrase> phrases =
        Stream.concat(
                changes.stream()
                    .flatMap(FieldPhrases::parts)
                    .flatMap(change -> fields.of(change, status.rankOf(change)).stream()),
                status.all())
            .distinct()
            .toList();
    return phrases.isEmpty() ? withoutChanges(old, object) : join(phrases);
  }

  private static String join(List<Phrase> phrases) {
    Phrase.Rank rank =
        phrases.stream().map(Phrase::rank).min(Comparator.naturalOrder()).orElseThrow();
    List<String> texts =
        phrases.stream().filter(phrase -> phrase.rank() == rank).map(Phrase::text).toList();
    String first = texts.stream().limit(MAX_PHRASES).collect(Collectors.joining(", "));
    return texts.size() > MAX_PHRASES
        ? first + ", and " + (texts.size() - MAX_PHRASES) + " more"
        : first;
  }

  private static String creation(ObjectValue object) {
    Optional<String> owner =
        object.objects("metadata", "ownerReferences").stream()
            .findFirst()
            .map(FieldPhrases::ownerName);
    Optional<String> replicas =
        object.integer("spec", "replicas").map(count -> Phrase.counted(count, "replica"));
    // The change of the owner has named the image already.
    Optional<String> image = owner.isPresent() ? Optional.empty() : firstImage(object);
    String content =
        Stream.concat(replicas.stream(), image.map(name -> "image " + name).stream())
            .collect(Collectors.joining(" of "));
    return "created"
        + owner.map(name -> " for " + name).orElse("")
        + (content.isEmpty() ? "" : " with " + content);
  }

  private static Optional<String> firstImage(ObjectValue object) {
    return object.object("spec", "template").orElse(object).objects("spec", "containers").stream()
        .findFirst()
        .flatMap(container -> container.text("image"));
  }

  private static String deletion(Revision revision) {
    ObjectValue object = revision.latest();
    List<String> finalizers = object.texts("metadata", "finalizers");
    String names =
        (finalizers.size() == 1 ? "finalizer " : "finalizers ") + String.join(", ", finalizers);
    String disruption =
        DeletionActors.disruption(object)
            .filter(_ -> revision.beginsDeletion())
            .map(reason -> " (" + reason + ")")
            .orElse("");
    if (revision.after().isEmpty()) {
      // The write that removes the last finalizer is not stored.
      return finalizers.isEmpty() ? "deleted" + disruption : "deleted, " + names + " removed";
    }
    long seconds = Revision.gracePeriod(object);
    return "marked for deletion"
        + disruption
        + (seconds > 0 ? ", grace period " + seconds + " s" : "")
        + (finalizers.isEmpty() ? "" : ", waits for " + names);
  }

  private static String withoutChanges(ObjectValue before, ObjectValue after) {
    return before.at("metadata", "managedFields").equals(after.at("metadata", "managedFields"))
        ? "written again without changes"
        : "only field managers changed";
  }
}
