package io.binnacle.etcd.crypto;

import com.google.protobuf.ByteString;
import io.binnacle.etcd.message.EtcdException;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.DataLengthException;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/// Hashes passwords with bcrypt as etcd does, so that snapshots carry users both ways.
public final class Passwords {
  private static final int COST = 10;
  private static final int SALT_BYTES = 16;

  /// bcrypt ignores what comes after these.
  private static final int MAX_BYTES = 72;

  private Passwords() {}

  public static ByteString hash(ByteString password, RandomGenerator random) throws EtcdException {
    if (password.size() > MAX_BYTES) {
      throw EtcdException.unknown("bcrypt: password length exceeds 72 bytes");
    }
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    return ByteString.copyFromUtf8(
        OpenBSDBCrypt.generate("2a", password.toByteArray(), salt, COST));
  }

  /// Whether the password has this hash; false if that is no hash of bcrypt.
  public static boolean matches(ByteString hash, ByteString password) {
    try {
      return OpenBSDBCrypt.checkPassword(hash.toStringUtf8(), password.toByteArray());
    } catch (IllegalArgumentException | DataLengthException noHash) {
      return false;
    }
  }
}
