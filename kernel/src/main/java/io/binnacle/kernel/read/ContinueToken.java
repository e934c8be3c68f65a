package io.binnacle.kernel.read;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// The `continue` token of a list: JSON in URL-safe base64 without padding, as upstream's.
///
/// @param revision the revision of all pages; negative to continue at the newest one, after a
///   compaction
/// @param start the key to continue from, relative to the collection
public record ContinueToken(long revision, String start) {
  private static final String VERSION = "meta.k8s.io/v1";

  /// Returns the token to continue after `key`, which is relative to the collection.
  public static ContinueToken after(long revision, String key) {
    return new ContinueToken(revision, key + "\0");
  }

  /// Returns the token to continue from `start` at the newest revision.
  static ContinueToken atNewestRevision(String start) {
    return new ContinueToken(-1, start);
  }

  public String encode() {
    StringBuilder json =
        new StringBuilder("{\"v\":\"")
            .append(VERSION)
            .append("\",\"rv\":")
            .append(revision)
            .append(",\"start\":\"");
    for (int i = 0; i < start.length(); i++) {
      char c = start.charAt(i);
      if (c < 0x20 || c == '"' || c == '\\') {
        json.append(String.format("\\u%04x", (int) c));
      } else {
        json.append(c);
      }
    }
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(json.append("\"}").toString().getBytes(StandardCharsets.UTF_8));
  }

  /// Decodes a token, with upstream's messages for invalid ones.
  public static ContinueToken decode(String token) {
    int bad = firstIllegal(token);
    if (bad >= 0) {
      throw invalid(": illegal base64 data at input byte " + bad);
    }
    ObjectValue json = parse(Base64.getUrlDecoder().decode(token));
    String version = text(json, "v");
    String start = text(json, "start");
    long revision = revision(json);
    if (!version.equals(VERSION)) {
      throw invalid(": server does not recognize this encoded version " + version);
    }
    if (revision == 0) {
      throw invalid(": incorrect encoded start resourceVersion (version meta.k8s.io/v1)");
    }
    if (start.isEmpty()) {
      throw invalid(": encoded start key empty (version meta.k8s.io/v1)");
    }
    String relative = start.startsWith("/") ? start.substring(1) : start;
    if (!isClean(relative)) {
      throw invalid(": " + start);
    }
    return new ContinueToken(revision, relative);
  }

  private static ObjectValue parse(byte[] json) {
    try {
      return switch (JsonReader.read(json)) {
        case ObjectValue object -> object;
        case NullValue _ -> ObjectValue.empty();
        case Value other ->
            throw invalid(
                ": json: cannot unmarshal "
                    + JsonTypeName.of(other)
                    + " into Go value of type storage.continueToken");
      };
    } catch (MalformedException malformed) {
      throw invalid(": " + malformed.getMessage());
    }
  }

  private static String text(ObjectValue json, String name) {
    return switch (field(json, name)) {
      case TextValue text -> text.text();
      case NullValue _ -> "";
      case Value other -> throw illTyped(JsonTypeName.of(other), name, "string");
    };
  }

  private static long revision(ObjectValue json) {
    return switch (field(json, "rv")) {
      case NumberValue.IntegerNumber number -> number.number();
      case NullValue _ -> 0;
      case NumberValue.FloatNumber number ->
          throw illTyped("number " + GoValues.format(number), "rv", "int64");
      case Value other -> throw illTyped(JsonTypeName.of(other), "rv", "int64");
    };
  }

  /// Go's decoder ignores the case of names.
  private static Value field(ObjectValue json, String name) {
    for (String candidate : json.names()) {
      if (candidate.equalsIgnoreCase(name)) {
        return json.get(candidate).orElseThrow();
      }
    }
    return NullValue.NULL;
  }

  private static ApiException illTyped(String found, String name, String type) {
    return invalid(
        ": json: cannot unmarshal "
            + found
            + " into Go struct field continueToken."
            + name
            + " of type "
            + type);
  }

  /// Whether the path has no empty, `.` or `..` segments.
  private static boolean isClean(String path) {
    for (String step : path.split("/", -1)) {
      if (step.isEmpty() || step.equals(".") || step.equals("..")) {
        return false;
      }
    }
    return true;
  }

  /// The position of the error that Go's base64 decoder reports: the first illegal character, or a
  /// single character at the end; -1 without an error.
  private static int firstIllegal(String token) {
    for (int i = 0; i < token.length(); i++) {
      char c = token.charAt(i);
      boolean legal =
          (c >= 'a' && c <= 'z')
              || (c >= 'A' && c <= 'Z')
              || (c >= '0' && c <= '9')
              || c == '-'
              || c == '_';
      if (!legal) {
        return i;
      }
    }
    return token.length() % 4 == 1 ? token.length() - 1 : -1;
  }

  private static ApiException invalid(String why) {
    return ApiErrors.badRequest("invalid continue token: continue key is not valid" + why);
  }
}
