package io.binnacle.backend.raft.peer.membership;

import io.binnacle.spi.storage.Member;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Encodes and decodes the list of the members, for the answer to a call.
public final class MemberListCodec {
  private MemberListCodec() {}

  public static byte[] encode(List<Member> members) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(members.size());
      for (Member member : members) {
        out.writeUTF(member.id());
        out.writeUTF(member.address());
        out.writeUTF(member.role().name());
        out.writeLong(member.appliedIndex());
        out.writeLong(member.lag());
      }
      for (Member member : members) {
        out.writeBoolean(member.reachable());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  static List<Member> decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    int count = in.readInt();
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(
          new Member(in.readUTF(), in.readUTF(), role(in.readUTF()), in.readLong(), in.readLong()));
    }
    List<Member> complete = new ArrayList<>();
    for (Member member : members) {
      complete.add(
          new Member(
              member.id(),
              member.address(),
              member.role(),
              member.appliedIndex(),
              member.lag(),
              in.readBoolean()));
    }
    return complete;
  }

  private static Member.Role role(String name) throws IOException {
    return Stream.of(Member.Role.values())
        .filter(role -> role.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IOException("a member has the unknown role " + name));
  }
}
