package io.binnacle.cli.commandline;

import java.util.List;

/// A heading of `binnacle --help`, with the commands that one group of users needs.
record CommandAudience(String title, List<String> commands) {
  static final List<CommandAudience> ALL =
      List.of(
          of("Local Development Commands", "dev cluster ui history validate rehearse"),
          of("Operator Developer Commands", "run with-cluster envtest envtest-assets kit explore"),
          of(
              "Administrator Commands",
              "init server member node status doctor log-level kubernetes kubeconfig token certs secrets"),
          of(
              "Backup and Storage Commands",
              "backup undelete restore verify scrub defragment recover adopt bump-revision migrate import export"),
          of("Other Commands", "config plugins aot-cache version completion"));

  private static CommandAudience of(String title, String commands) {
    return new CommandAudience(title, List.of(commands.split(" ", -1)));
  }

  HelpSection select(List<HelpEntry> all) {
    return new HelpSection(
        title,
        commands.stream()
            .flatMap(name -> all.stream().filter(entry -> entry.name().equals(name)))
            .toList());
  }
}
