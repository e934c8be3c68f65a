package io.binnacle.etcd.json;

import com.google.common.base.CaseFormat;
import com.google.common.io.Resources;
import io.binnacle.etcd.json.FieldType.Field;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the gateway's routes and message types from `gateway-schema.txt`.
public final class GatewaySchema {
  private static final Pattern FIELD = Pattern.compile("(\\d+):(\\w+):(\\w+)(\\[])?(?:\\|(\\w+))?");

  /// @param method the full name of a gRPC method, such as `etcdserverpb.KV/Range`
  public record Route(
      String path, String method, FieldType.Message request, FieldType.Message response) {}

  private final Map<String, FieldType> types = new HashMap<>();
  private final Map<String, List<Field>> fieldsByMessage = new HashMap<>();

  private GatewaySchema() {}

  public static List<Route> routes() {
    try {
      String text =
          Resources.toString(
              Resources.getResource(GatewaySchema.class, "gateway-schema.txt"),
              StandardCharsets.UTF_8);
      return new GatewaySchema().parse(text.replaceAll("\\R +", " "));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Route> parse(String text) {
    for (FieldType.Scalar scalar : FieldType.Scalar.values()) {
      types.put(scalar.name().toLowerCase(Locale.ROOT), scalar);
    }
    for (Line line : lines(text, "enum")) {
      types.put(line.name(), new FieldType.Enumeration(line.words()));
    }
    List<Line> messages = lines(text, "message");
    for (Line line : messages) {
      types.put(
          line.name(),
          new FieldType.Message(() -> Objects.requireNonNull(fieldsByMessage.get(line.name()))));
    }
    for (Line line : messages) {
      fieldsByMessage.put(
          line.name(), line.words().stream().map(word -> field(line.name(), word)).toList());
    }
    return lines(text, "post").stream().map(this::route).toList();
  }

  private record Line(String name, List<String> words) {}

  private static List<Line> lines(String text, String keyword) {
    return text.lines()
        .map(line -> List.of(line.split(" ", -1)))
        .filter(words -> words.getFirst().equals(keyword))
        .map(words -> new Line(words.get(1), words.subList(2, words.size())))
        .toList();
  }

  private Route route(Line line) {
    return new Route(
        line.name(),
        line.words().get(0),
        (FieldType.Message) type(line.words().get(1)),
        (FieldType.Message) type(line.words().get(2)));
  }

  private Field field(String message, String word) {
    Matcher parts = FIELD.matcher(word);
    if (!parts.matches()) {
      throw new IllegalStateException("malformed field of " + message + ": " + word);
    }
    String name = parts.group(2);
    return new Field(
        Integer.parseInt(parts.group(1)),
        name,
        name.contains("_") ? CaseFormat.LOWER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, name) : name,
        type(parts.group(3)),
        parts.group(4) != null,
        parts.group(5) == null ? "" : "etcdserverpb." + message + "." + parts.group(5));
  }

  private FieldType type(String name) {
    return Objects.requireNonNull(types.get(name), name);
  }
}
