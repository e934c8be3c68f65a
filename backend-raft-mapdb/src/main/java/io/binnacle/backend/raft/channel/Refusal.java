package io.binnacle.backend.raft.channel;

/// The reason why a member does not accept a connection.
public record Refusal(Kind kind, String reason) {

  /// What the rejected server should do. The codes must never change, since members of different
  /// versions connect to each other.
  public enum Kind {
    /// It may try again.
    OTHER(1),
    /// It was removed from the cluster, and must stop.
    REMOVED(2),
    /// It runs on a copy of a member's data directory, and must stop.
    DUPLICATE(3);

    private final byte code;

    Kind(int code) {
      this.code = (byte) code;
    }

    byte code() {
      return code;
    }

    static Kind of(byte code) {
      for (Kind kind : values()) {
        if (kind.code == code) {
          return kind;
        }
      }
      return OTHER;
    }
  }

  /// Returns whether the rejected server must stop.
  public boolean isFinal() {
    return kind != Kind.OTHER;
  }

  /// Returns the refusal for a second server that claims to be a running member.
  ///
  /// @param address the address of the running member
  /// @param copy the address of the second server; empty if it is not known
  static Refusal duplicate(String member, String address, String copy) {
    return new Refusal(
        Kind.DUPLICATE,
        "the member %s is already running at %s, so %s is a duplicate with a copy of its data directory"
            .formatted(
                member,
                address,
                copy.isEmpty() || copy.equals(address)
                    ? "the second server"
                    : "the server at " + copy));
  }
}
