package io.binnacle.clients.http;

import io.binnacle.apimachinery.address.GoUrl;
import java.util.ArrayDeque;
import java.util.Deque;

/// Cleans and escapes the paths of URLs as Go's libraries do.
public final class UrlPath {
  private static final String UNESCAPED = "-_.~$&+,/:;=@";

  private UrlPath() {}

  /// Resolves empty, `.` and `..` segments and keeps a trailing slash. An empty path stays empty.
  public static String clean(String path) {
    if (path.isEmpty()) {
      return "";
    }
    Deque<String> segments = new ArrayDeque<>();
    for (String segment : path.split("/", -1)) {
      if (segment.equals("..")) {
        segments.pollLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    String joined = "/" + String.join("/", segments);
    return path.endsWith("/") && joined.length() > 1 ? joined + "/" : joined;
  }

  /// Escapes a decoded path.
  public static String escape(String decoded) {
    return GoUrl.escape(decoded, UNESCAPED);
  }
}
