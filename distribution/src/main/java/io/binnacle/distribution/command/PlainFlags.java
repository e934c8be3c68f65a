package io.binnacle.distribution.command;

import io.binnacle.distribution.configuration.Setting;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the flags of settings without picocli, whose class files are too old for an AOT cache:
/// loading them would delay each start of a server.
///
/// It takes only what has one meaning: `--flag=value`, `--flag value` and a switch without a value.
/// All else, and every mistake, is left to [CommandParser].
final class PlainFlags {
  private PlainFlags() {}

  /// Returns what [CommandParser] would; empty if a word is not plain.
  static Optional<SettingFlags> read(List<String> flags) {
    Map<String, Setting> settings = new HashMap<>();
    for (Setting setting : Setting.values()) {
      settings.put(setting.flag(), setting);
    }
    Map<Setting, String> values = new EnumMap<>(Setting.class);
    Deque<String> words = new ArrayDeque<>(flags);
    while (!words.isEmpty()) {
      String[] flag = words.pop().split("=", 2);
      Setting setting = settings.get(flag[0]);
      if (setting == null) {
        return Optional.empty();
      }
      String value = flag.length == 2 ? flag[1] : takeValue(setting, words);
      String earlier = values.get(setting);
      if (!isPlainValue(value) || (earlier != null && !setting.isRepeatable())) {
        return Optional.empty();
      }
      values.put(setting, earlier == null ? value : setting.join(List.of(earlier, value)));
    }
    return Optional.of(new SettingFlags(values, Optional.empty()));
  }

  /// Returns the value of a flag without `=`; an empty text if it is missing. A word after a switch
  /// stays, and is plain only if it is the next flag.
  private static String takeValue(Setting setting, Deque<String> words) {
    if (setting.kind() == Setting.Kind.BOOLEAN) {
      return "true";
    }
    return words.isEmpty() ? "" : words.pop();
  }

  /// Whether a value can be neither a flag nor the name of a file of arguments.
  private static boolean isPlainValue(String value) {
    return !value.isEmpty() && !value.startsWith("-") && !value.startsWith("@");
  }
}
