package io.binnacle.backend.raft.peer.membership;

import io.binnacle.spi.storage.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.Stream;

/// Encodes and decodes the leader's answer to a change of the members: the change was made, or the
/// reason why it was refused.
public final class MemberChangeResponse {
  /// The change was made.
  public static final byte[] DONE = new byte[0];

  private MemberChangeResponse() {}

  public static byte[] encode(StorageException refusal) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(refusal.reason().name());
      out.writeUTF(String.valueOf(refusal.getMessage()));
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  /// @throws StorageException the refusal, unless the answer is [#DONE]
  /// @throws IOException if the other member is stopping, as when it has already closed the
  ///   connection
  static void checkDone(byte[] answer) throws StorageException, IOException {
    if (answer.length > 0) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(answer));
      StorageException.Code code = code(in.readUTF());
      String message = in.readUTF();
      if (code == StorageException.Code.CLOSED) {
        throw new IOException("the member that received the change is stopping: " + message);
      }
      throw new StorageException(code, message);
    }
  }

  /// A leader of a later release may refuse with a code that this one does not know.
  private static StorageException.Code code(String name) {
    return Stream.of(StorageException.Code.values())
        .filter(code -> code.name().equals(name))
        .findFirst()
        .orElse(StorageException.Code.MEMBER);
  }
}
