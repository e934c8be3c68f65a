package io.binnacle.cel.library;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.CreatedMap;
import io.binnacle.cel.value.OpaqueValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/// The functions for URLs.
final class UrlLibrary {
  private UrlLibrary() {}

  private static final class UrlValue extends OpaqueValue<GoUrl> {
    private UrlValue(GoUrl url) {
      super("kubernetes.URL", url);
    }

    @Override
    protected boolean sameAs(OpaqueValue<GoUrl> other) {
      return toString().equals(other.toString());
    }
  }

  static void addTo(Functions functions) {
    functions.unary("string_to_url", text -> parseUrl(text.toString()));
    functions.unary("is_url_string", text -> CelBool.of(isUrl(text.toString())));
    addPart(functions, "url_get_scheme", GoUrl::scheme);
    addPart(functions, "url_get_host", GoUrl::host);
    addPart(functions, "url_get_hostname", GoUrl::hostname);
    addPart(functions, "url_get_port", GoUrl::port);
    addPart(functions, "url_get_escaped_path", GoUrl::escapedPath);
    functions.unary("url_get_query", (UrlValue url) -> query(url.content()));
  }

  private static void addPart(Functions functions, String overload, Function<GoUrl, String> part) {
    functions.unary(overload, (UrlValue url) -> new CelString(part.apply(url.content())));
  }

  private static CelValue parseUrl(String text) {
    try {
      GoUrl.parseRequestUri(text);
      // That method checks the URL but does not split off the fragment; this one does.
      return new UrlValue(GoUrl.parse(text));
    } catch (GoUrl.Malformed malformed) {
      return new CelError(
          "URL parse error during conversion from string: " + malformed.getMessage());
    }
  }

  private static boolean isUrl(String text) {
    try {
      GoUrl.parseRequestUri(text);
      return true;
    } catch (GoUrl.Malformed malformed) {
      return false;
    }
  }

  private static CelValue query(GoUrl url) {
    Map<CelValue, CelValue> values = new LinkedHashMap<>();
    url.parameters()
        .forEach((name, texts) -> values.put(new CelString(name), StringLibrary.listOf(texts)));
    return CreatedMap.of(values);
  }
}
