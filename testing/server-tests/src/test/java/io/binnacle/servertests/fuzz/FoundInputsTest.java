package io.binnacle.servertests.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Inputs at which parsers have failed, hung, or allocated the square of the length.
class FoundInputsTest {
  private static final String LONG = "k".repeat(40_000);

  /// @param text a byte in each character
  record Found(String parser, String what, String text) {
    @Override
    public String toString() {
      return parser + ": " + what;
    }
  }

  static Stream<Found> inputs() {
    return Stream.of(
        new Found(
            "json",
            "duplicates below a long name",
            "{\"" + LONG + "\":{" + "\"a\":1,".repeat(10_000) + "\"a\":1}}"),
        new Found(
            "yaml", "items below a long key", "? " + LONG + "\n: [" + "a,".repeat(10_000) + "]"),
        new Found(
            "yaml",
            "duplicates below a long key",
            "? " + LONG + "\n: {" + "a: 1,".repeat(10_000) + "}"),
        new Found("yaml", "aliases of a long text", "[&a " + LONG + ",*a".repeat(10_000) + "]"),
        new Found(
            "json-path", "loops in loops", ".a" + "}{range .spec.containers[*]".repeat(5_000)),
        new Found("flag-duration", "many parts", "1s".repeat(30_000)),
        new Found("flag-duration", "overflow", "999999999999d".repeat(200)),
        new Found("cron", "a long interval", "@every " + "1s".repeat(30_000)),
        new Found("content-type", "many spaces", "a/b;a" + " ".repeat(500_000) + "b"),
        new Found("accept", "many types to sort", "*,".repeat(100_000) + "a/b,".repeat(100_000)),
        new Found("token-file", "many spaces", "a,b" + " ".repeat(200_000) + "c,d"),
        new Found("cel", "a dot before the variable of a loop", "[0, 1].map(n, 6 / .n)"),
        new Found("yaml", "a line separator before the last newline", "a: \"b\\nc\\L\\n\"\nd: e"),
        new Found("yaml", "a line separator at the end", "a: \"b\\nc\\L\"\nd: e"),
        new Found("cron", "no minute", "CRON_TZ=Europe/Berlin , 2 * * 0-6"),
        new Found(
            "json-path", "loops in a few loops", ".spec.containers[*]" + "}{range ".repeat(25)),
        new Found(
            "kubeconfig",
            "a port beyond all",
            kubeconfig("proxy-url: 'http://b:222222'", "token: a")),
        new Found(
            "kubeconfig",
            "a null in the name of an authority",
            kubeconfig("certificate-authority: \"\\0\"", "token: a")),
        new Found(
            "kubeconfig",
            "a null in the name of a token file",
            kubeconfig("insecure-skip-tls-verify: true", "tokenFile: \"\\0\"")),
        new Found("openid-keys", "no document", "null"),
        new Found("openid-keys", "no key", "{\"keys\":[null]}"),
        new Found("peer-frame", "a length without its body", "\2\0\0\0" + "\1".repeat(10)),
        new Found("cel", "a huge range", "lists.range(2147483647)"),
        new Found("cel", "a huge width", "'%.999999999e'.format([1.5])"),
        new Found(
            "certificate-request",
            "blocks without an end",
            "-----BEGIN CERTIFICATE REQUEST-----\n".repeat(40_000)),
        new Found("number", "hexadecimal without digits", "0xp-2"),
        new Found(
            "token-claims",
            "a time beyond all",
            "{\"kubernetes.io\":{\"warnafter\":9223372036854775807}}"),
        new Found("json-path", "an infinite number", "9".repeat(400) + ".5"),
        new Found("web-token", "a header that is null", "null\n{}\na"),
        new Found("journal-frame", "a huge count", "\177\177\177\177"),
        new Found("journal-frame", "a huge key", "\0\0\0\1\1" + "\0".repeat(12) + "\177\0\0\0"),
        new Found("peer-lease", "a short answer", "\0"),
        new Found("peer-member-refusal", "a code of a later release", "\0\3NEW\0\3why"),
        new Found("peer-member-list", "a role of a later release", "\0\0\0\1\0\1a\0\1b\0\3NEW"),
        new Found("raft-snapshot", "a huge value", snapshotWith("\1\5\4\177\0\0\0")),
        new Found(
            "raft-snapshot", "a huge revision", snapshotWith("\11\7\0\0\0\0\0\0\0\2\4\177\0\0\0")));
  }

  private static String kubeconfig(String cluster, String user) {
    return """
    clusters: [{name: c, cluster: {server: 'https://a.example', %s}}]
    users: [{name: u, user: {%s}}]
    contexts: [{name: a, context: {cluster: c, user: u}}]
    current-context: a
    """
        .formatted(cluster, user);
  }

  private static String snapshotWith(String row) {
    String one = "\0".repeat(7) + "\1";
    return "\1\1\64\0\0\0\1" + one.repeat(6) + row;
  }

  @ParameterizedTest
  @MethodSource("inputs")
  void isTakenOrRejectedCheaply(Found found) throws Throwable {
    List<Parser> named = Parser.all().stream().filter(p -> p.name().equals(found.parser)).toList();
    ParserExamination examination = new ParserExamination(named.getFirst());
    byte[] input = found.text().getBytes(ISO_8859_1);
    examination.watch(() -> examination.examine(input, /* bytesPerByte= */ 500));
    assertThat(examination.findings()).isEmpty();
  }
}
