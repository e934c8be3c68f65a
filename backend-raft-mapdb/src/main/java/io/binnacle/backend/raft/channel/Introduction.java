package io.binnacle.backend.raft.channel;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// What each end of a new connection reports about itself.
///
/// @param member the member's id
/// @param process a random id of this run of the member, which tells it from a server that was
///   started with a copy of its data directory
/// @param address the address that the member advertises
/// @param lastIndex the index of the last log entry on the member's disk
/// @param isMoving whether the member has a new address, and is still checking that it is no copy
record Introduction(
    String member, String process, String address, long lastIndex, boolean isMoving) {

  boolean isSameProcess(Introduction other) {
    return process.equals(other.process);
  }

  void write(DataOutputStream out) throws IOException {
    out.writeUTF(member);
    out.writeUTF(process);
    out.writeUTF(address);
    out.writeLong(lastIndex);
    out.writeBoolean(isMoving);
  }

  static Introduction read(DataInputStream in) throws IOException {
    return new Introduction(
        in.readUTF(), in.readUTF(), in.readUTF(), in.readLong(), in.readBoolean());
  }
}
