package io.binnacle.cli.undelete;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.client.Discovery;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.command.TypeAndName;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.undelete.ObjectRef;
import io.binnacle.undelete.ScanLine;
import java.util.ArrayList;
import java.util.List;

/// What `history` says about an object that does not exist.
public final class DeletionHint {
  public static final String UNKNOWN_USER =
      "Only the server that has handled a deletion knows its user, and only until it restarts; the audit log has it too.";

  private DeletionHint() {}

  /// Returns the line that follows a history which ends with a deletion.
  public static String command(TypeAndName word, ObjectKey key) {
    return "To bring it back: binnacle undelete "
        + word
        + (key.namespace().isEmpty() ? "" : " -n " + key.namespace());
  }

  /// Returns the error for an object that neither exists nor has a history.
  public static ClientException notFound(TypeAndName word, ObjectKey key) {
    return new ClientException(
        ("%s was not found. If it was deleted, the store has compacted its history since; the audit log tells when and by whom."
                + " %s, which also searches the backups")
            .formatted(word, command(word, key)));
  }

  /// Describes the deletion of an object whose kind the server does not serve.
  ///
  /// @throws ClientException unless the history has it, and the user may undelete objects
  public static List<String> ofDeletedKind(
      ApiClient api, Discovery discovery, TypeAndName word, String namespace)
      throws ClientException {
    UndeleteClient client = new UndeleteClient(api);
    Kinds kinds;
    try {
      kinds = new Kinds(client, discovery);
    } catch (ClientException notAllowed) {
      throw Kinds.unknownType(word.type());
    }
    ObjectRef object = kinds.resolve(word, namespace);
    ObjectRef crd = new ObjectRef(ObjectRef.CRD, "", kinds.deletedCrdOf(object).orElseThrow());
    List<String> lines = new ArrayList<>();
    lines.add(
        client
            .deletionOf(object)
            .map(deletion -> describe(object, deletion))
            .orElse(
                "The history has no deletion of "
                    + object
                    + ": it never existed, or the store has compacted its changes."));
    client.deletionOf(crd).ifPresent(deletion -> lines.add(describe(crd, deletion)));
    lines.add("To bring it back with its objects: binnacle undelete crd/" + crd.name());
    return lines.stream().map(TerminalText::escaped).toList();
  }

  private static String describe(ObjectRef object, ScanLine.Deletion deletion) {
    return object
        + " was deleted"
        + deletion.time().map(time -> " at " + time).orElse("")
        + deletion.user().map(user -> " by " + user + ".").orElse(". " + UNKNOWN_USER);
  }
}
