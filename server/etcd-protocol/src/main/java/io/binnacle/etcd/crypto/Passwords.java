package io.binnacle.etcd.crypto;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.message.EtcdException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.DataLengthException;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/// Hashes passwords with bcrypt as etcd does, so that snapshots carry users both ways.
public final class Passwords {
  private static final int COST = 10;
  private static final int SALT_BYTES = 16;

  /// bcrypt ignores what comes after these.
  private static final int MAX_BYTES = 72;

  /// A hash keeps a processor busy for a tenth of a second, and the store needs some of them.
  private static final Semaphore PROCESSORS =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), /* fair= */ true);

  private Passwords() {}

  private static <T> T inTurn(Supplier<T> work) {
    PROCESSORS.acquireUninterruptibly();
    try {
      return work.get();
    } finally {
      PROCESSORS.release();
    }
  }

  public static ByteString hash(ByteString password, RandomGenerator random) throws EtcdException {
    if (password.size() > MAX_BYTES) {
      throw EtcdException.unknown("bcrypt: password length exceeds 72 bytes");
    }
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return ByteString.copyFromUtf8(
        inTurn(() -> OpenBSDBCrypt.generate("2a", password.toByteArray(), salt, COST)));
  }

  /// Whether the password has this hash; false if that is no hash of bcrypt.
  public static boolean matches(ByteString hash, ByteString password) {
    try {
      return inTurn(() -> OpenBSDBCrypt.checkPassword(hash.toStringUtf8(), password.toByteArray()));
    } catch (IllegalArgumentException | DataLengthException noHash) {
      return false;
    }
  }
}
