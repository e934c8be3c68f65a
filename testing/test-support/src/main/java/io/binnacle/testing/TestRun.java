package io.binnacle.testing;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * The options of a test run: {@code -Dsuite}, {@code -Dseed}, {@code -Dduration}, {@code -Donly}
 * and {@code -Dkubernetes}. Tests define no system properties of their own.
 */
public final class TestRun {
  private final Properties options;

  TestRun(Properties options) {
    this.options = options;
  }

  public static TestRun current() {
    return new TestRun(System.getProperties());
  }

  /** Returns whether this run is one of the long tier. */
  public boolean isLong() {
    return option("suite").isPresent();
  }

  /** Returns whether this run is of that {@link Suite}. */
  public boolean isSuite(String suite) {
    return option("suite").filter(suite::equals).isPresent();
  }

  /** Returns {@code -Donly}: a regular expression for the names of the cases to run. */
  public String only() {
    return option("only").orElse(".*");
  }

  /**
   * Returns the minor version to test, if it is not Binnacle's default: {@code -Dkubernetes}, or
   * else the version from which the suite's expected results were recorded.
   */
  public Optional<String> kubernetes() {
    return option("kubernetes")
        .or(() -> option("suite").filter(Suite.RECORDED_ON_136::contains).map(suite -> "1.36"));
  }

  public boolean includes(String name) {
    return name.matches(only());
  }

  /** Returns and prints {@code -Dseed}, or else a new seed. */
  public long seed(Class<?> test) {
    return printedSeed(test, ThreadLocalRandom.current().nextLong(1_000_000_000));
  }

  /**
   * Like {@link #seed(Class)}, but only the long tier uses a new seed. In the other tiers the test
   * repeats the same inputs, so it fails only because the code changed.
   */
  public long seed(Class<?> test, long fixed) {
    return isLong() ? seed(test) : printedSeed(test, fixed);
  }

  private long printedSeed(Class<?> test, long fallback) {
    long seed = option("seed").map(Long::parseLong).orElse(fallback);
    System.out.println(test.getSimpleName() + ": -Dseed=" + seed);
    return seed;
  }

  /**
   * Returns some rows of a slow table in their order, for the default tier. Another test, in the
   * full tier, runs all of them. {@code -Dseed} selects other rows.
   */
  public <T> List<T> sample(Class<?> test, List<T> rows, int count) {
    return new Random(seed(test, 1))
        .ints(0, rows.size())
        .distinct()
        .limit(Math.min(count, rows.size()))
        .sorted()
        .mapToObj(rows::get)
        .collect(Collectors.toList());
  }

  /** Returns the size of a test in this run's tier. */
  public int count(int usual, int inLongTier) {
    return isLong() ? inLongTier : usual;
  }

  /** Returns {@code -Dduration}, or else the length of a test in this run's tier. */
  public Duration duration(Duration usual, Duration inLongTier) {
    return duration().orElse(isLong() ? inLongTier : usual);
  }

  /**
   * Returns the condition of a loop that starts now and counts from 0. The loop runs for {@code
   * -Dduration} but at least {@code usual} times; without that option, {@link #count} times.
   */
  public IntPredicate rounds(int usual, int inLongTier) {
    return rounds(usual, inLongTier, 1);
  }

  /** Like {@link #rounds(int, int)}, for one of several cases that share the duration. */
  public IntPredicate rounds(int usual, int inLongTier, int cases) {
    Optional<Duration> duration = duration();
    if (duration.isEmpty()) {
      int count = count(usual, inLongTier);
      return round -> round < count;
    }
    long end = System.nanoTime() + duration.get().dividedBy(cases).toNanos();
    return round -> round < usual || System.nanoTime() - end < 0;
  }

  private Optional<Duration> duration() {
    return option("duration").map(TestRun::parseDuration);
  }

  private static Duration parseDuration(String text) {
    if (!text.matches("(\\d+h)?(\\d+m)?(\\d+s)?")) {
      throw new IllegalArgumentException("-Dduration=" + text + " is not like 90s, 15m or 1h30m");
    }
    return Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }

  private Optional<String> option(String name) {
    return Optional.ofNullable(options.getProperty(name)).filter(value -> !value.isEmpty());
  }
}
