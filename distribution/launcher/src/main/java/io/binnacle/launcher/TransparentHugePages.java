package io.binnacle.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/**
 * Tells whether the JVM should ask Linux for huge pages. A server reads objects from all over its
 * heap, so with small pages it spends a tenth of its time translating addresses. The packages'
 * script {@code start} repeats this check.
 */
final class TransparentHugePages {
  static final String OPTION = "-XX:+UseTransparentHugePages";
  static final File SETTING = new File("/sys/kernel/mm/transparent_hugepage/enabled");

  private TransparentHugePages() {}

  /**
   * Returns whether huge pages are given only on request. Otherwise the option is needless, causes
   * a warning or, on other operating systems, keeps the JVM from starting.
   */
  static boolean mustBeRequested(File setting) {
    try {
      return new String(Files.readAllBytes(setting.toPath()), StandardCharsets.US_ASCII)
          .contains("[madvise]");
    } catch (IOException unsupported) {
      return false;
    }
  }
}
