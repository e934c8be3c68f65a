package io.binnacle.testing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Random;

/// The ways in which a disk or an administrator can damage a file.
public enum FileDamage {
  CHANGED_BIT,
  ZEROED_BLOCK,
  TRUNCATION,
  REMOVAL,
  /// A directory takes the file's place, so that a channel to it opens, but each read fails.
  /// Whoever has the file open already can still read it.
  READ_ERROR;

  private static final int BLOCK_BYTES = 4096;

  /// Damages a file at a random place before the zeros at its end, if it has other bytes.
  public void apply(Path file, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int used = bytes.length;
    while (used > 0 && bytes[used - 1] == 0) {
      used--;
    }
    if (used == 0) {
      return;
    }
    int position = random.nextInt(used);
    // Zeroing a block of zeros would change nothing.
    while (bytes[position] == 0) {
      position++;
    }
    int block = position - position % BLOCK_BYTES;
    switch (this) {
      case CHANGED_BIT ->
          overwrite(
              file,
              position,
              new byte[] {(byte) (bytes[position] ^ (1 << random.nextInt(Byte.SIZE)))});
      case ZEROED_BLOCK ->
          overwrite(file, block, new byte[Math.min(BLOCK_BYTES, bytes.length - block)]);
      case TRUNCATION -> {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
          channel.truncate(position);
        }
      }
      case REMOVAL -> Files.delete(file);
      case READ_ERROR -> {
        Files.delete(file);
        Files.createDirectory(file);
      }
    }
  }

  private static void overwrite(Path file, int position, byte[] bytes) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(bytes), position);
    }
  }
}
