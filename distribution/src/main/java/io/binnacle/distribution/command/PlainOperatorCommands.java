package io.binnacle.distribution.command;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads the command lines of `status` and `member` without picocli, for the reason and by the
/// rules of [PlainFlags]: operators wait for these commands, and scripts repeat them.
final class PlainOperatorCommands {
  private PlainOperatorCommands() {}

  /// Returns what [CommandParser] would; empty for other commands, or if a word is not plain.
  static Optional<Invocation> read(List<String> words) {
    int length = words.getFirst().equals("member") && words.size() > 1 ? 2 : 1;
    List<String> rest = words.subList(length, words.size());
    return switch (String.join(" ", words.subList(0, length))) {
      case "status" -> read(StatusCommand::status, FormatFlag.PARAMETER, rest);
      case "member list" -> read(MemberCommands::list, FormatFlag.PARAMETER, rest);
      case "member promote" -> read(MemberCommands::promote, MemberCommands.NAME, rest);
      case "member remove" -> read(MemberCommands::remove, MemberCommands.NAME, rest);
      case "member move-leader" -> read(MemberCommands::moveLeader, MemberCommands.NAME, rest);
      case "member token" ->
          read(
              new JoinTokenCommand(Clock.systemUTC(), new SecureRandom()),
              JoinTokenCommand.TTL,
              rest);
      default -> Optional.empty();
    };
  }

  /// @param parameter the command's only one. An argument is plain only as the first word
  private static Optional<Invocation> read(
      Command command, Parameter parameter, List<String> words) {
    List<String> values = new ArrayList<>();
    List<String> settings = new ArrayList<>();
    Iterator<String> each = words.iterator();
    if (!parameter.isFlag()) {
      values.add(each.hasNext() ? each.next() : "");
    }
    while (each.hasNext()) {
      String word = each.next();
      String[] flag = word.split("=", 2);
      if (!parameter.isFlag() || !parameter.names().contains(flag[0])) {
        settings.add(word);
      } else if (PlainFlags.read(settings).isEmpty()) {
        // The setting before may lack its value, and must not get the word after this flag.
        return Optional.empty();
      } else {
        values.add(flag.length == 2 ? flag[1] : each.hasNext() ? each.next() : "");
      }
    }
    if (values.size() > 1 || !values.stream().allMatch(PlainFlags::isPlainValue)) {
      return Optional.empty();
    }
    Arguments arguments =
        new Arguments(
            Map.of(parameter.name(), values.isEmpty() ? parameter.defaultValue() : values.get(0)),
            parameter.isFlag() && !values.isEmpty() ? Set.of(parameter.name()) : Set.of());
    return PlainFlags.read(settings).map(flags -> new Invocation(command, flags, arguments));
  }
}
