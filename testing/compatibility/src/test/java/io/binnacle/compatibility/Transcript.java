package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plays one file of commands of etcdctl. The README in the resources' folder `etcdctl` has the
/// form.
final class Transcript {
  private static final Duration PRINTED_WITHIN = Duration.ofSeconds(60);
  private static final Pattern STEP = Pattern.compile("(?m)^(?=[$~&=!#] )");
  private static final Pattern VARIABLE = Pattern.compile("<(\\w+)>");
  private static final String VALUE = "([^\\s\",]+)";

  private final Etcdctl etcdctl;
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, Background> running = new HashMap<>();
  private final List<String> differences = new ArrayList<>();

  /// @param filter is found in the lines of the output that count
  private record Step(char sign, String words, Pattern filter, String input, List<String> output) {
    static Step parse(String text) {
      String[] head = text.lines().findFirst().orElseThrow().split(" \\| ", 2);
      return new Step(
          text.charAt(0),
          head[0].substring(2),
          Pattern.compile(head.length == 2 ? head[1] : ""),
          text.lines()
              .filter(line -> line.startsWith(">"))
              .map(line -> line.substring(1).strip() + "\n")
              .collect(Collectors.joining()),
          text.lines().skip(1).filter(line -> !line.isBlank() && !line.startsWith(">")).toList());
    }

    List<String> linesThatCount(String printed) {
      return printed
          .lines()
          .map(line -> line.stripTrailing().replaceAll(" +", " "))
          .filter(line -> !line.isEmpty() && !line.startsWith("{\"level\":"))
          .filter(line -> filter.matcher(line).find())
          .toList();
    }
  }

  Transcript(Etcdctl etcdctl) {
    this.etcdctl = etcdctl;
    variables.put("endpoint", etcdctl.endpoint().url());
    variables.put("pki", etcdctl.endpoint().pki().toString());
  }

  Transcript with(String variable, String value) {
    variables.put(variable, value);
    return this;
  }

  /// One that goes on at another server, with the variables so far.
  Transcript at(Etcdctl other) {
    Transcript next = new Transcript(other);
    variables.forEach(next.variables::putIfAbsent);
    return next;
  }

  /// Expects every command of a resource to print what stands there.
  void expect(String name) throws Exception {
    play(KubectlTest.resource("etcdctl/" + name));
    assertThat(differences).as("commands of %s that print something else", name).isEmpty();
  }

  /// Returns the text with what was printed where it has something else.
  String play(String text) throws Exception {
    StringBuilder played = new StringBuilder();
    try {
      for (String step : STEP.split(text, -1)) {
        played.append(step.startsWith("#") ? step : playStep(step));
      }
      return played.toString();
    } finally {
      running.values().forEach(Background::close);
    }
  }

  private String playStep(String text) throws Exception {
    Step step = Step.parse(filled(text));
    List<String> printed = perform(step);
    if (matches(step.output(), printed)) {
      return text;
    }
    differences.add("\n" + text.strip() + "\n--- printed instead:\n" + String.join("\n", printed));
    Stream<String> command = text.lines().filter(line -> line.matches("[$~&=!>]( .*)?"));
    return Stream.concat(command, printed.stream())
        .collect(Collectors.joining("\n", "", text.endsWith("\n\n") ? "\n\n" : "\n"));
  }

  private List<String> perform(Step step) throws Exception {
    List<String> words =
        Stream.of(step.words().split(" ", -1)).map(word -> word.equals("''") ? "" : word).toList();
    String input = step.input();
    return switch (step.sign()) {
      case '$' -> step.linesThatCount(etcdctl.run(words, input));
      case '~' -> awaitOutput(step, () -> etcdctl.run(words, input));
      case '=' -> awaitOutput(step, named(words)::printed);
      case '&' -> {
        running.put(words.getFirst(), etcdctl.start(words.subList(1, words.size())));
        named(words).type(input);
        yield List.of();
      }
      default -> {
        named(words).process().destroy();
        int status = named(words).awaitEnd();
        yield status == 0 ? List.of() : List.of("[status " + status + "]");
      }
    };
  }

  private Background named(List<String> words) {
    return Objects.requireNonNull(running.get(words.getFirst()), words.getFirst());
  }

  private List<String> awaitOutput(Step step, Callable<String> output) throws Exception {
    long deadline = System.nanoTime() + PRINTED_WITHIN.toNanos();
    while (true) {
      List<String> printed = step.linesThatCount(output.call());
      if (matches(step.output(), printed) || System.nanoTime() - deadline > 0) {
        return printed;
      }
      Thread.sleep(50);
    }
  }

  private String filled(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(
            name -> Matcher.quoteReplacement(variables.getOrDefault(name.group(1), name.group())));
  }

  /// If the lines match, the variables that were new in them keep their values.
  private boolean matches(List<String> expected, List<String> printed) {
    String text = String.join("\n", expected);
    String pattern =
        Stream.of(VARIABLE.split(text, -1))
            .map(part -> Pattern.quote(part).replace("<...>", "\\E.*\\Q"))
            .collect(Collectors.joining(VALUE));
    Matcher values = Pattern.compile(pattern).matcher(String.join("\n", printed));
    if (!values.matches()) {
      return false;
    }
    Map<String, String> found = new HashMap<>();
    Matcher names = VARIABLE.matcher(text);
    for (int i = 1; names.find(); i++) {
      String before =
          names.group(1).equals("_") ? null : found.put(names.group(1), values.group(i));
      if (before != null && !before.equals(values.group(i))) {
        return false;
      }
    }
    variables.putAll(found);
    return true;
  }
}
