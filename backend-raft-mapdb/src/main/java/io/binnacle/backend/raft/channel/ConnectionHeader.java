package io.binnacle.backend.raft.channel;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.UUID;

/// The first message on a connection, from the member that opened it.
///
/// @param cluster the id of the sender's cluster
/// @param from the sender's id
/// @param to the id of the member that the sender expects; empty when it knows only an address
/// @param type the purpose of the connection
record ConnectionHeader(UUID cluster, String from, String to, ConnectionType type) {
  /// The first bytes of each header: `BNCL`.
  private static final int MAGIC = 0x42_4e_43_4c;

  private static final byte VERSION = 1;

  void write(DataOutputStream out) throws IOException {
    out.writeInt(MAGIC);
    out.writeByte(VERSION);
    out.writeLong(cluster.getMostSignificantBits());
    out.writeLong(cluster.getLeastSignificantBits());
    out.writeUTF(from);
    out.writeUTF(to);
    out.writeByte(type.code());
  }

  /// @throws IOException when it is not a header of a known version
  static ConnectionHeader read(DataInputStream in) throws IOException {
    if (in.readInt() != MAGIC) {
      throw new IOException("the other end does not use Binnacle's peer protocol");
    }
    byte version = in.readByte();
    if (version != VERSION) {
      throw new IOException(
          "unsupported protocol version " + version + "; this release supports version " + VERSION);
    }
    UUID cluster = new UUID(in.readLong(), in.readLong());
    String from = in.readUTF();
    String to = in.readUTF();
    return new ConnectionHeader(cluster, from, to, ConnectionType.of(in.readByte()));
  }
}
