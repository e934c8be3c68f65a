package io.binnacle.backend.raft.channel;

import java.net.ConnectException;

/// Thrown when another member was reached but refuses connections of this member, e.g. because this
/// member was removed from the cluster.
public final class RefusedByMemberException extends ConnectException {
  private static final long serialVersionUID = 2;

  private final Refusal.Kind kind;

  RefusedByMemberException(Refusal refusal) {
    super(refusal.reason());
    this.kind = refusal.kind();
  }

  public Refusal refusal() {
    return new Refusal(kind, String.valueOf(getMessage()));
  }
}
