package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.hollownode.kubelet.ShellLine.Command;
import io.binnacle.controllers.meta.Timestamps;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs the few shell commands that containers of hollow nodes support. Confined to one thread.
final class Shell {
  private static final int NOT_FOUND = 127;
  private static final int KILLED = 137;

  private final Console console;
  private final Map<String, String> variables;
  private final Clock clock;
  private int lastCode;
  private boolean hasExited;

  Shell(Console console, Map<String, String> variables, Clock clock) {
    this.console = console;
    this.variables = new HashMap<>(variables);
    this.clock = clock;
  }

  /// Runs a command that `exec` has requested.
  ///
  /// @return the exit code; empty if there is no such command
  Optional<Integer> start(List<String> command) throws IOException {
    return command.isEmpty() ? Optional.empty() : run(command);
  }

  private Optional<Integer> run(List<String> words) throws IOException {
    List<String> arguments = words.subList(1, words.size());
    String first = arguments.isEmpty() ? "" : arguments.getFirst();
    String program = words.getFirst().substring(words.getFirst().lastIndexOf('/') + 1);
    return switch (program) {
      case "sh", "bash", "ash" -> Optional.of(interpret(arguments));
      case "echo" -> {
        boolean hasEnd = !first.equals("-n");
        console.out(
            String.join(" ", hasEnd ? arguments : arguments.subList(1, arguments.size()))
                + (hasEnd ? "\n" : ""));
        yield Optional.of(0);
      }
      case "cat" -> Optional.of(cat(arguments));
      case "env", "printenv" -> Optional.of(printVariables(arguments));
      case "hostname" -> print(variables.getOrDefault("HOSTNAME", ""));
      case "whoami" -> print("root");
      case "pwd" -> print("/");
      case "date" -> print(Timestamps.seconds(clock.instant()));
      case "true", ":" -> Optional.of(0);
      case "false" -> Optional.of(1);
      case "sleep" -> Optional.of(sleep(first));
      case "exit" -> {
        hasExited = true;
        yield Optional.of(first.matches("\\d{1,3}") ? Integer.parseInt(first) & 0xff : lastCode);
      }
      default -> Optional.empty();
    };
  }

  private Optional<Integer> print(String text) throws IOException {
    console.out(text + "\n");
    return Optional.of(0);
  }

  private int interpret(List<String> arguments) throws IOException {
    if (arguments.size() > 1 && arguments.getFirst().equals("-c")) {
      execute(arguments.get(1));
    } else {
      prompt();
      Optional<String> line = console.readLine();
      while (line.isPresent()) {
        execute(line.get());
        if (hasExited) {
          break;
        }
        prompt();
        line = console.readLine();
      }
    }
    hasExited = false;
    return lastCode;
  }

  private void prompt() throws IOException {
    if (console.isTerminal()) {
      console.out("/ # ");
    }
  }

  private void execute(String script) throws IOException {
    for (String line : script.split("\n", -1)) {
      for (Command command : ShellLine.parse(line, this::value)) {
        boolean isSkipped =
            (command.connector().equals("&&") && lastCode != 0)
                || (command.connector().equals("||") && lastCode == 0);
        if (isSkipped) {
          continue;
        }
        Optional<Integer> code = run(command.words());
        if (code.isEmpty()) {
          console.err("sh: " + command.words().getFirst() + ": not found\n");
        }
        lastCode = code.orElse(NOT_FOUND);
        if (hasExited) {
          return;
        }
      }
    }
  }

  private String value(String variable) {
    return variable.equals("?") ? Integer.toString(lastCode) : variables.getOrDefault(variable, "");
  }

  private int printVariables(List<String> names) throws IOException {
    if (names.isEmpty()) {
      for (Map.Entry<String, String> variable : variables.entrySet()) {
        console.out(variable.getKey() + "=" + variable.getValue() + "\n");
      }
      return 0;
    }
    String value = variables.get(names.getFirst());
    if (value == null) {
      return 1;
    }
    console.out(value + "\n");
    return 0;
  }

  private int cat(List<String> files) throws IOException {
    if (files.isEmpty() || files.equals(List.of("-"))) {
      Optional<String> line = console.readLine();
      while (line.isPresent()) {
        console.out(line.get());
        line = console.readLine();
      }
      return 0;
    }
    int code = 0;
    for (String file : files) {
      if (file.equals("/etc/hostname")) {
        console.out(variables.getOrDefault("HOSTNAME", "") + "\n");
      } else {
        console.err("cat: can't open '" + file + "': No such file or directory\n");
        code = 1;
      }
    }
    return code;
  }

  private int sleep(String time) throws IOException {
    if (!time.matches("\\d{1,9}(\\.\\d{1,3})?")) {
      console.err("sleep: invalid number '" + time + "'\n");
      return 1;
    }
    return console.pause(Duration.ofMillis(Math.round(Double.parseDouble(time) * 1000)))
        ? 0
        : KILLED;
  }
}
