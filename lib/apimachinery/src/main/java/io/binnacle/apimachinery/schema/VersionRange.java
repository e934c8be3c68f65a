package io.binnacle.apimachinery.schema;

import io.binnacle.spi.model.KubernetesVersion;
import java.util.regex.Pattern;

/// Reads the words `since=1.37` and `until=1.36`, with which a line of a table limits the
/// Kubernetes versions that it applies to. Both include the version. Pure.
public final class VersionRange {
  private static final Pattern WORD = Pattern.compile("(since|until)=1\\.\\d+ ?");

  private VersionRange() {}

  /// Returns whether a line applies to a version. A line without these words applies to all.
  public static boolean includes(String line, KubernetesVersion version) {
    return minorAfter("since=1.", line, 0) <= version.minor()
        && version.minor() <= minorAfter("until=1.", line, Integer.MAX_VALUE);
  }

  /// Returns a line without these words.
  public static String without(String line) {
    return WORD.matcher(line).replaceAll("").strip();
  }

  private static int minorAfter(String prefix, String line, int ifAbsent) {
    int found = line.indexOf(prefix);
    if (found < 0) {
      return ifAbsent;
    }
    int start = found + prefix.length();
    int end = start;
    while (end < line.length() && Character.isDigit(line.charAt(end))) {
      end++;
    }
    return Integer.parseInt(line, start, end, 10);
  }
}
