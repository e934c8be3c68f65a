package io.binnacle.cli.takeover;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the simple commands of a shell script, with the variables that it sets. It runs nothing,
/// and rejects the constructs that decide at run time which commands run. Confined to one thread.
final class ShellScript {
  private static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z_]\\w*)(\\+?)=");
  private static final Pattern SEPARATOR = Pattern.compile("&&|\\|\\||\\|&|[\\n;|]|&(?!>)|\\z");
  private static final Pattern REDIRECTION = Pattern.compile("&>>?|\\d*(<<|[<>]&|>[>|]|<>|[<>])");
  private static final Pattern COMPOUND =
      Pattern.compile("(if|for|while|until|case|select|function|alias|coproc|\\{|\\[\\[)(?=\\s)");

  /// These can change any variable.
  private static final Set<String> SETTING_VARIABLES =
      Set.of(
          "source . eval read unset declare typeset local let printf getopts mapfile readarray command builtin"
              .split(" ", -1));

  private final ShellWordReader reader;
  private final Map<String, String> variables = new HashMap<>();
  private final Set<String> exported = new HashSet<>();
  private final List<FlagsFileCommand> commands = new ArrayList<>();

  /// A list with one flag on each line is no script, but leaves no doubt.
  private final boolean mayBeList;

  private boolean isInList;

  private ShellScript(List<String> lines) {
    this.reader = new ShellWordReader(String.join("\n", lines) + "\n");
    this.mayBeList = lines.stream().noneMatch(line -> line.matches("#!.*|.*\\\\\\s*"));
  }

  static List<FlagsFileCommand> commands(List<String> lines) throws FlagsFileException {
    ShellScript script = new ShellScript(lines);
    boolean isConditional = false;
    while (!script.reader.isAtEnd()) {
      isConditional = script.readCommand(isConditional);
    }
    return script.commands;
  }

  /// @param isConditional whether the command follows `&&`, `||` or `|`
  /// @return the same for the next command
  private boolean readCommand(boolean isConditional) throws FlagsFileException {
    reader.skipBlanks();
    int line = reader.line();
    Optional<Matcher> compound = reader.take(COMPOUND);
    if (compound.isPresent()) {
      throw reader.unsupported(compound.get().group());
    }
    List<String> words = new ArrayList<>();
    Map<String, String> assigned = new HashMap<>();
    Optional<Matcher> separator = reader.take(SEPARATOR);
    if (separator.isPresent()) {
      if (!separator.get().group().isBlank()) {
        throw new FlagsFileException(line, "no command comes before " + separator.get().group());
      }
      return isConditional;
    }
    while (separator.isEmpty()) {
      readPart(words, assigned);
      reader.skipBlanks();
      separator = reader.take(SEPARATOR);
    }
    String operator = separator.get().group();
    if (words.isEmpty() || declares(words)) {
      // In a pipeline or in the background, an assignment is lost with its subshell.
      boolean isCertain = !isConditional && !operator.matches("&|\\|&?");
      assigned.forEach(
          (name, value) ->
              variables.put(name, isCertain ? value : FlagsFileCommand.unknown("$" + name)));
      if (words.contains("export")) {
        exported.addAll(assigned.keySet());
        exported.addAll(words);
      }
      if (words.stream().anyMatch(word -> word.indexOf(FlagsFileCommand.MARK) >= 0)) {
        variables.clear(); // As in export $(cat .env).
      } else if (!words.stream().allMatch(word -> word.matches("[A-Za-z_]\\w*"))) {
        throw new FlagsFileException(line, words.getFirst() + " has a word that is not a variable");
      }
    } else {
      add(line, words, assigned);
    }
    return operator.matches("&&|\\|.?");
  }

  private static boolean declares(List<String> words) {
    return words.getFirst().matches("export|readonly");
  }

  private void readPart(List<String> words, Map<String, String> assigned)
      throws FlagsFileException {
    Optional<Matcher> redirection = reader.take(REDIRECTION);
    if (redirection.isPresent()) {
      if (redirection.get().group().endsWith("<<")) {
        throw reader.unsupported("<<");
      }
      reader.skipBlanks();
      reader.fields(variables);
      return;
    }
    Optional<Matcher> assignment =
        words.isEmpty() || declares(words) ? reader.take(ASSIGNMENT) : Optional.empty();
    if (assignment.isEmpty()) {
      for (String word : reader.fields(variables)) {
        // For export, a quoted or expanded word is an assignment too.
        Matcher quoted = ASSIGNMENT.matcher(word);
        if (!words.isEmpty() && declares(words) && quoted.lookingAt()) {
          assign(quoted, word.substring(quoted.end()), assigned);
        } else {
          words.add(word);
        }
      }
      return;
    }
    // An assignment sees those before it, but the arguments of export are all expanded first.
    Map<String, String> visible = new HashMap<>(variables);
    if (words.isEmpty()) {
      visible.putAll(assigned);
    }
    assign(assignment.get(), reader.value(visible), assigned);
  }

  private void assign(Matcher assignment, String value, Map<String, String> assigned)
      throws FlagsFileException {
    String name = assignment.group(1);
    if (name.equals("IFS")) {
      throw reader.unsupported("IFS=");
    }
    String before =
        assigned.getOrDefault(
            name, variables.getOrDefault(name, FlagsFileCommand.unknown("$" + name)));
    assigned.put(name, assignment.group(2).isEmpty() ? value : before + value);
  }

  private void add(int line, List<String> words, Map<String, String> assigned)
      throws FlagsFileException {
    if (words.getFirst().startsWith("-")) {
      addFlags(line, words);
      return;
    }
    Map<String, String> environment = new HashMap<>(variables);
    environment.keySet().retainAll(exported);
    environment.putAll(assigned);
    commands.add(new FlagsFileCommand(line, words, environment));
    isInList = mayBeList && words.size() == 1 && FlagsFileCommand.isProgram(words.getFirst());
    if (SETTING_VARIABLES.contains(words.getFirst())) {
      variables.clear();
    }
  }

  /// Flags before any program are kube-apiserver's.
  private void addFlags(int line, List<String> flags) throws FlagsFileException {
    if (commands.isEmpty()) {
      commands.add(new FlagsFileCommand(line, List.of("kube-apiserver"), Map.of()));
    } else if (!isInList) {
      throw new FlagsFileException(
          line,
          "the shell does not pass this flag, because the command before it has ended: a backslash"
              + " is missing, or a space or a comment follows it; correct or remove the line");
    }
    isInList = mayBeList;
    FlagsFileCommand last = commands.removeLast();
    List<String> words = new ArrayList<>(last.words());
    words.addAll(flags);
    commands.add(new FlagsFileCommand(last.line(), words, last.variables()));
  }
}
