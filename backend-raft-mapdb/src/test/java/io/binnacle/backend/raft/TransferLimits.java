package io.binnacle.backend.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// What limits the transfer of a snapshot on this machine at this moment, in megabytes a second.
///
/// @param disk how fast a file is written and forced to the disk
/// @param core how fast one core hashes and encrypts
record TransferLimits(long disk, long core) {
  private static final int MEGABYTES = 256;
  private static final int RECORD_BYTES = 16 << 10;

  /// Leaves a file in the directory.
  ///
  /// @param snapshotBytes the size of the file: a smaller one than the snapshot may fit into caches
  ///   that the snapshot does not fit into
  static TransferLimits measure(Path directory, long snapshotBytes)
      throws IOException, GeneralSecurityException {
    byte[] megabyte = new byte[1 << 20];
    new Random(1).nextBytes(megabyte);
    // The first run is mostly the JVM's warm-up, and would make the limit look low.
    cryptoSpeed(megabyte);
    return new TransferLimits(
        writeSpeed(directory, megabyte, snapshotBytes >> 20), cryptoSpeed(megabyte));
  }

  long lowest() {
    return Math.min(disk, core);
  }

  private static long writeSpeed(Path directory, byte[] megabyte, long megabytes)
      throws IOException {
    Path file = Files.createTempFile(directory, "speed", "");
    long began = System.nanoTime();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      for (int i = 0; i < megabytes; i++) {
        channel.write(ByteBuffer.wrap(megabyte));
      }
      channel.force(true);
    }
    // The file stays, or else the transfer would find the memory and the blocks that it has freed.
    return speed(megabytes, began);
  }

  private static long cryptoSpeed(byte[] megabyte) throws GeneralSecurityException {
    MessageDigest digest = MessageDigest.getInstance("MD5");
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    SecretKeySpec key = new SecretKeySpec(new byte[32], "AES");
    byte[] encrypted = new byte[2 * RECORD_BYTES];
    long records = 0;
    long began = System.nanoTime();
    for (int i = 0; i < MEGABYTES; i++) {
      digest.update(megabyte);
      for (int at = 0; at < megabyte.length; at += RECORD_BYTES) {
        byte[] nonce = ByteBuffer.allocate(12).putLong(records++).array();
        cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(128, nonce));
        cipher.doFinal(megabyte, at, RECORD_BYTES, encrypted);
      }
    }
    return speed(MEGABYTES, began);
  }

  private static long speed(long megabytes, long began) {
    return Math.round(megabytes * 1e9 / (System.nanoTime() - began));
  }
}
