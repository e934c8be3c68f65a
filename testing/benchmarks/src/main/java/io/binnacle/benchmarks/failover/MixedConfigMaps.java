package io.binnacle.benchmarks.failover;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;

/// ConfigMaps of all sizes with random data, in a random order. Immutable.
final class MixedConfigMaps {
  /// The first character of each ConfigMap's data. Nothing else in a list of them has it.
  private static final char MARK = '~';

  /// The size of a stored ConfigMap without its data: `metadata` with `managedFields`.
  private static final int METADATA_BYTES = 380;

  /// A quarter of the data is in objects below 32 KiB, which servers keep in the heap.
  private static final List<Share> SHARES =
      List.of(
          new Share(1_600, 1 / 32.0),
          new Share(8_000, 3 / 32.0),
          new Share(30_000, 1 / 8.0),
          new Share(50_000, 1 / 4.0),
          new Share(250_000, 1 / 4.0),
          new Share(1_000_000, 1 / 4.0));

  private final List<Integer> sizes = new ArrayList<>();

  /// The fraction of all data that is in objects of one size.
  private record Share(int objectBytes, double fraction) {}

  /// Identifies the data of some ConfigMaps, whatever their order.
  ///
  /// @param checksums the sum of the checksums of their data
  record Summary(int objects, long checksums) {
    static final Summary NONE = new Summary(0, 0);

    Summary plus(CRC32C checksum) {
      return new Summary(objects + 1, checksums + checksum.getValue());
    }
  }

  /// @param bytes the size of all objects together
  MixedConfigMaps(long bytes) {
    for (Share share : SHARES) {
      int count = (int) Math.ceil(bytes * share.fraction() / share.objectBytes());
      sizes.addAll(Collections.nCopies(count, share.objectBytes()));
    }
    Collections.shuffle(sizes, new Random(1));
  }

  int count() {
    return sizes.size();
  }

  String manifest(int number) {
    return "{\"metadata\":{\"name\":\"map-%d\"},\"data\":{\"text\":\"%c%s\"}}"
        .formatted(number, MARK, new String(data(number), StandardCharsets.US_ASCII));
  }

  private byte[] data(int number) {
    byte[] random = new byte[(sizes.get(number) - METADATA_BYTES) * 3 / 4];
    new SplittableRandom(number).nextBytes(random);
    return Base64.getEncoder().encode(random);
  }

  /// Returns the summary of all these ConfigMaps.
  Summary summary() {
    Summary summary = Summary.NONE;
    for (int i = 0; i < count(); i++) {
      CRC32C checksum = new CRC32C();
      checksum.update(data(i));
      summary = summary.plus(checksum);
    }
    return summary;
  }

  /// Returns the summary of those of these ConfigMaps that a list in JSON has.
  static Summary summaryOf(InputStream list) throws IOException {
    Summary summary = Summary.NONE;
    CRC32C checksum = new CRC32C();
    boolean inData = false;
    byte[] buffer = new byte[64 << 10];
    for (int length = list.read(buffer); length >= 0; length = list.read(buffer)) {
      int dataStart = 0;
      for (int i = 0; i < length; i++) {
        if (buffer[i] == MARK) {
          inData = true;
          dataStart = i + 1;
          checksum.reset();
        } else if (buffer[i] == '"' && inData) {
          inData = false;
          checksum.update(buffer, dataStart, i - dataStart);
          summary = summary.plus(checksum);
        }
      }
      if (inData) {
        checksum.update(buffer, dataStart, length - dataStart);
      }
    }
    return summary;
  }
}
