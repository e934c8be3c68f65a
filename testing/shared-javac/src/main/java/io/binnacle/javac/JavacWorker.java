package io.binnacle.javac;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Base64;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * The program that compiles. Each line of its input is a request: an ID and javac's arguments. It
 * runs them concurrently, and prints a line for each: {@link #RESPONSE}, the ID, whether javac
 * succeeded, and its output. It exits when its input ends, so it never outlives Maven.
 */
public final class JavacWorker {
  /** Separates the fields of a line. Those with free text are in Base64. */
  static final String SEPARATOR = " ";

  /** Distinguishes responses from what the JVM prints. */
  static final String RESPONSE = "javac-result";

  private JavacWorker() {}

  public static void main(String[] arguments) throws IOException {
    // A request without a response would hang the build.
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> {
          try {
            failure.printStackTrace();
          } finally {
            Runtime.getRuntime().halt(1);
          }
        });
    var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      List<String> request = List.of(line.split(SEPARATOR, -1));
      Thread thread = new Thread(() -> compile(request));
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static void compile(List<String> request) {
    String[] arguments = request.stream().skip(1).map(JavacWorker::decode).toArray(String[]::new);
    var output = new StringWriter();
    var writer = new PrintWriter(output);
    int status = ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments);
    String succeeded = Boolean.toString(status == 0);
    System.out.println(
        String.join(SEPARATOR, RESPONSE, request.get(0), succeeded, encode(output.toString())));
  }

  static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  static String decode(String field) {
    return new String(Base64.getDecoder().decode(field), UTF_8);
  }
}
