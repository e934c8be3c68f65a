package io.binnacle.compatibility.differential;

import com.google.gson.JsonElement;
import java.net.http.HttpClient.Version;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// How the usual libraries of a language send JSON. [ClientTypes] has what they put into it.
enum Client {
  GO(Version.HTTP_2),
  /// `json.dumps` writes only ASCII, and a space after each separator.
  PYTHON(Version.HTTP_1_1),
  /// Gson escapes what is special in HTML. Other libraries escape slashes; here, only some are
  /// escaped, because server-side apply would reject every body.
  JAVA(Version.HTTP_2),
  RUST(Version.HTTP_1_1),
  JAVASCRIPT(Version.HTTP_1_1);

  private static final Pattern SEPARATOR = Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")|[,:]");
  private static final char LINE_SEPARATOR = 0x2028;

  final Version http;

  Client(Version http) {
    this.http = http;
  }

  String write(JsonElement body) {
    String json = body.toString();
    return switch (this) {
      case GO -> json;
      case PYTHON -> escape(withSpaces(json), character -> character > '~');
      case JAVA ->
          escape(json, character -> "<>&='".indexOf(character) >= 0).replace("com/", "com\\/");
      case RUST, JAVASCRIPT -> json.replace(escape(LINE_SEPARATOR), String.valueOf(LINE_SEPARATOR));
    };
  }

  private static String withSpaces(String json) {
    return SEPARATOR
        .matcher(json)
        .replaceAll(
            found -> Matcher.quoteReplacement(found.group() + (found.group(1) == null ? " " : "")));
  }

  private static String escape(String json, IntPredicate escapes) {
    return json.chars()
        .mapToObj(next -> escapes.test(next) ? escape(next) : String.valueOf((char) next))
        .collect(Collectors.joining());
  }

  private static String escape(int character) {
    return "\\u%04x".formatted(character);
  }
}
