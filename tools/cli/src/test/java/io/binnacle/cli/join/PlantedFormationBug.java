package io.binnacle.cli.join;

import java.util.regex.Pattern;

/// A guard that is removed, by a [SourcePatch], and the rule that [OperatorMistakesTest] must then
/// find broken.
enum PlantedFormationBug {
  DEAF_TO_PEER_CALLS("second cluster"),
  DEAF_TO_CALLERS("second cluster"),
  FOUNDING_AT_ONCE("second cluster"),
  JOINING_EITHER_CLUSTER("joined one of two"),
  ANY_LIST("stray voter"),
  VOTER_WHILE_ONE_IS_DOWN("voter added while one is down"),
  NO_REPLACEMENT_DELAY("evicted by a namesake"),
  BLIND_TO_MOUNTS("replaced for a mount"),
  NO_FENCE("two ready clusters|restored beside its cluster"),
  READY_BEFORE_COMPARING("restored beside its cluster"),
  RESTORED_WITH_OTHER_SECRET("restored beside its cluster"),
  ENDLESS_CALLBACKS("useless correction"),
  FENCE_WITHOUT_MEMORY("ready during an election"),
  SILENT_SPLIT("unnoticed split|useless advice|lost write"),
  KEEPING_THE_NEWER("lost write");

  private static final int MAX_SEEDS = 3000;

  private final Pattern rule;

  PlantedFormationBug(String rule) {
    this.rule = Pattern.compile(rule);
  }

  /// Runs the search in a JVM that has the bug, and exits with 0 if it finds the bug.
  ///
  /// @param arguments the bug and the first seed
  public static void main(String[] arguments) throws Exception {
    PlantedFormationBug bug = valueOf(arguments[0]);
    long first = Long.parseLong(arguments[1]);
    for (int seeds = 1; seeds <= MAX_SEEDS; seeds++) {
      String failure = OperatorMistakesTest.failure(first + seeds - 1).orElse("");
      if (bug.rule.matcher(failure).lookingAt()) {
        IO.println(
            bug + " is found in " + seeds + " seeds: " + failure.lines().findFirst().orElse(""));
        System.exit(0);
      }
    }
    IO.println(bug + " is not found in " + MAX_SEEDS + " seeds");
    System.exit(1);
  }
}
