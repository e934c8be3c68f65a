package io.binnacle.testing;

/**
 * JUnit tags that take a test out of the default tier. A test without either tag runs in {@code mvn
 * verify}, so it must be fast and need only a JDK and Maven.
 */
public final class Tier {
  /** The test is slow, or needs Linux, root or other tools. It runs with {@code -Pfull}. */
  public static final String FULL = "full";

  /** The test runs only as part of a {@link Suite}, whose tag it must also have. */
  public static final String LONG = "long";

  private Tier() {}
}
