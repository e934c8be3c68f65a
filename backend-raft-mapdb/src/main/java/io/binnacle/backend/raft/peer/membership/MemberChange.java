package io.binnacle.backend.raft.peer.membership;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/// A change of the cluster's members, as it is sent to the leader.
public sealed interface MemberChange {

  /// Adds a member. It receives the log, and votes when it has caught up.
  ///
  /// @param id the new member's id, which was never used before
  /// @param learner whether it remains a learner, without a vote, until it is promoted
  /// @param replaces the former id of a server that has lost its files; that member is removed
  ///   first
  record Add(String id, String name, String address, boolean learner, Optional<String> replaces)
      implements MemberChange {
    public Add(String id, String name, String address, boolean learner) {
      this(id, name, address, learner, Optional.empty());
    }
  }

  /// Adds a member, after removing one of the same name that does not respond.
  record AddOrReplace(Add add) implements MemberChange {}

  /// Makes a learner a voter.
  record Promote(String name) implements MemberChange {}

  /// Removes a member for good.
  record Remove(String name) implements MemberChange {}

  /// Makes a voter the leader.
  record TransferLeadership(String name) implements MemberChange {}

  /// Encodes a change. The codes of the kinds of changes must never change.
  static byte[] encode(MemberChange change) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      switch (change) {
        case Add add -> {
          out.writeByte(1);
          out.writeUTF(add.id());
          out.writeUTF(add.name());
          out.writeUTF(add.address());
          out.writeBoolean(add.learner());
          // At the end, where members of earlier releases ignore it.
          if (add.replaces().isPresent()) {
            out.writeUTF(add.replaces().get());
          }
        }
        case Promote promote -> {
          out.writeByte(2);
          out.writeUTF(promote.name());
        }
        case Remove remove -> {
          out.writeByte(3);
          out.writeUTF(remove.name());
        }
        case TransferLeadership transfer -> {
          out.writeByte(4);
          out.writeUTF(transfer.name());
        }
        case AddOrReplace replacing -> {
          out.writeByte(5);
          out.write(encode(replacing.add()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  static MemberChange decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    byte kind = in.readByte();
    return switch (kind) {
      case 1 ->
          new Add(
              in.readUTF(),
              in.readUTF(),
              in.readUTF(),
              in.readBoolean(),
              in.available() == 0 ? Optional.empty() : Optional.of(in.readUTF()));
      case 2 -> new Promote(in.readUTF());
      case 3 -> new Remove(in.readUTF());
      case 4 -> new TransferLeadership(in.readUTF());
      case 5 -> {
        byte[] inner = in.readAllBytes();
        if (inner.length == 0 || inner[0] != 1) {
          throw new IOException("a replacement must add a member");
        }
        yield new AddOrReplace((Add) decode(inner));
      }
      default -> throw new IOException("unknown kind of member change: " + kind);
    };
  }
}
