package io.binnacle.aggregation;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.spi.model.UserInfo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes the headers `X-Remote-User`, `X-Remote-Group` and so on, in which this server tells other
/// servers the user of a request. Pure.
final class RemoteUserHeaders {
  private static final String PREFIX = "x-remote-";
  private static final String USER = "X-Remote-User";
  private static final String UID = "X-Remote-Uid";
  private static final String GROUP = "X-Remote-Group";
  private static final String EXTRA = "X-Remote-Extra-";
  private static final String TOKEN_CHARACTERS = "!#$&'*+-.^_`|~";

  private RemoteUserHeaders() {}

  /// Returns the headers of a request without those `X-Remote-` headers that the client has sent.
  static Headers removeFrom(Headers headers) {
    Map<String, List<String>> others = new HashMap<>(headers.byName());
    others.keySet().removeIf(name -> name.startsWith(PREFIX));
    return new Headers(others);
  }

  /// Returns the headers that name a user.
  static List<Header> of(UserInfo user) {
    List<Header> headers = new ArrayList<>();
    headers.add(new Header(USER, encode(user.name())));
    if (!user.uid().isEmpty()) {
      headers.add(new Header(UID, encode(user.uid())));
    }
    user.groups().forEach(group -> headers.add(new Header(GROUP, encode(group))));
    user.extra()
        .forEach(
            (key, values) ->
                values.forEach(
                    value -> headers.add(new Header(EXTRA + escape(key), encode(value)))));
    return headers;
  }

  /// Headers are written as ISO 8859-1, and servers in Go read them as UTF-8.
  private static String encode(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /// Escapes the characters that the name of a header cannot have.
  private static String escape(String key) {
    return GoUrl.escape(key, TOKEN_CHARACTERS);
  }
}
