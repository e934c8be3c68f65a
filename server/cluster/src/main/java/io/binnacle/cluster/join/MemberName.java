package io.binnacle.cluster.join;

import java.util.regex.Pattern;

/// Validates names of cluster members, which are part of certificates, file names and paths.
public final class MemberName {
  /// The rule, as error messages state it.
  public static final String RULE =
      "a member name must have at most 63 lowercase letters, digits and dashes, and must start and"
          + " end with a letter or a digit";

  private static final Pattern FORM = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  private MemberName() {}

  public static boolean isWellFormed(String name) {
    return FORM.matcher(name).matches();
  }
}
