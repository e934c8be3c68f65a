package io.binnacle.apis.allocation;

import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The node ports that Services may get, from `first` to `last` inclusive.
public record NodePortRange(int first, int last) {
  public static final NodePortRange DEFAULT = new NodePortRange(30_000, 32_767);

  private static final Pattern SYNTAX = Pattern.compile("(\\d{1,5})(?:([-+])(\\d{1,5}))?");
  private static final int MAX_PORT = 65_535;

  /// Parses `PORT`, `FIRST-LAST` or `FIRST+OFFSET`; empty if the text is no range of ports.
  public static Optional<NodePortRange> parse(String text) {
    Matcher parts = SYNTAX.matcher(text.strip());
    if (!parts.matches()) {
      return Optional.empty();
    }
    int first = Integer.parseInt(parts.group(1));
    int last =
        switch (parts.group(2)) {
          case null -> first;
          case "+" -> first + Integer.parseInt(parts.group(3));
          default -> Integer.parseInt(parts.group(3));
        };
    return first <= last && last <= MAX_PORT
        ? Optional.of(new NodePortRange(first, last))
        : Optional.empty();
  }

  public boolean contains(long port) {
    return first <= port && port <= last;
  }

  /// Returns every port once: first those for automatic allocation, then the lowest ones, which are
  /// reserved for users to choose. Port 0 means "none" in a Service, so it is left out.
  public IntStream allPorts(RandomGenerator random) {
    int firstAutomatic = first + reservedCount();
    return IntStream.concat(
            fromRandomStart(firstAutomatic, last + 1, random),
            IntStream.range(first, firstAutomatic))
        .filter(port -> port != 0);
  }

  private static IntStream fromRandomStart(int from, int end, RandomGenerator random) {
    int start = random.nextInt(from, end);
    return IntStream.concat(IntStream.range(start, end), IntStream.range(from, start));
  }

  /// The size of the static band that Kubernetes documents for node ports.
  private int reservedCount() {
    int size = last - first + 1;
    return size <= 16 ? 0 : Math.clamp(size / 32, 16, 128);
  }

  @Override
  public String toString() {
    return first + "-" + last;
  }
}
