package io.binnacle.process.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogLevelHandlerTest {
  private static final String PATH = LogLevelHandler.PATH;
  private static final String SENDER = "io.binnacle.backend.raft.peer.transfer.SnapshotSender";
  private static final String WATCHER = "io.binnacle.kernel.registry.Watcher";
  private static final String RATIS = "org.apache.ratis.server.RaftServer";
  private static final String JETTY = "org.eclipse.jetty.server.HttpChannel";

  private final LoggerContext context = startedAtInfo();
  private final PathHandler handler = new LogLevelHandler(context).routes();

  private static LoggerContext startedAtInfo() {
    LoggerContext context = new LoggerContext();
    ErrorStreamLogging.setLevel(context, Level.INFO);
    for (String logger : new String[] {SENDER, WATCHER, RATIS, JETTY}) {
      context.getLogger(logger);
    }
    return context;
  }

  /// Returns the status and the body.
  private String send(String method, String path, String body) throws IOException {
    RawRequest request =
        RawRequest.loopback(
            method, path, Query.none(), "", () -> body.getBytes(StandardCharsets.UTF_8));
    Response.Content response = (Response.Content) handler.answer(request).orElseThrow();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    response.body().writeTo(text);
    return response.status() + " " + text.toString(StandardCharsets.UTF_8);
  }

  private String set(String path, String level) throws IOException {
    return send("PUT", path, "{\"level\":\"" + level + "\"}");
  }

  private Level levelOf(String logger) {
    return context.getLogger(logger).getEffectiveLevel();
  }

  @Test
  void aLoggerKeepsItsLevelUntilItIsReset() throws IOException {
    assertThat(set(PATH + "/SnapshotSender", "trace"))
        .isEqualTo("200 {\"level\":\"info\",\"loggers\":{\"" + SENDER + "\":\"trace\"}}");
    assertThat(levelOf(WATCHER)).isEqualTo(Level.INFO);

    set(PATH, "warn");
    assertThat(levelOf(SENDER)).isEqualTo(Level.TRACE);
    assertThat(levelOf(WATCHER)).isEqualTo(Level.WARN);

    send("DELETE", PATH + "/" + SENDER, "");
    assertThat(levelOf(SENDER)).isEqualTo(Level.WARN);
    assertThat(send("GET", PATH, "")).isEqualTo("200 {\"level\":\"warn\",\"loggers\":{}}");
  }

  @Test
  void aPackageReachesLaterClassesAndAResetQuietsLibrariesAgain() throws IOException {
    set(PATH + "/raft", "debug");
    set(PATH + "/org.apache.ratis", "info");
    set(PATH, "error");
    assertThat(levelOf("io.binnacle.backend.raft.peer.NotUsedYet")).isEqualTo(Level.DEBUG);
    assertThat(levelOf(RATIS)).isEqualTo(Level.INFO);

    assertThat(send("DELETE", PATH, "")).isEqualTo("200 {\"level\":\"info\",\"loggers\":{}}");

    assertThat(levelOf(SENDER)).isEqualTo(Level.INFO);
    assertThat(levelOf(RATIS)).isEqualTo(Level.ERROR);
  }

  @Test
  void nothingMakesTheWebServerLogRequests() throws IOException {
    set(PATH, "trace");
    set(PATH + "/org.eclipse", "trace");
    set(PATH + "/server", "trace");
    send("PUT", "/debug/flags/v", "10");

    assertThat(levelOf(JETTY)).isEqualTo(Level.WARN);
    assertThat(levelOf(WATCHER)).isEqualTo(Level.TRACE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT  | /jetty       | {"level":"debug"}       | 400 | tokens and Secrets
          PUT  | /HttpChannel | {"level":"debug"}       | 400 | tokens and Secrets
          PUT  | /Snapshot    | {"level":"debug"}       | 404 | there is no logger "Snapshot"
          PUT  | /ROOT        | {"level":"debug"}       | 404 | there is no logger
          PUT  | /            | {"level":"debug"}       | 404 | there is no logger
          PUT  | ''           | {"level":"off"}         | 400 | "off" is not error, warn
          PUT  | ''           | {"level":"debug","x":1} | 400 | the body must be
          PUT  | ''           | debug                   | 400 | the body is not JSON
          POST | ''           | {"level":"debug"}       | 405 | method
          """)
  void aMistakeChangesNothing(String method, String logger, String body, int code, String message)
      throws IOException {
    assertThatThrownBy(() -> send(method, PATH + logger, body))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(code))
        .hasMessageContaining(message);
    assertThat(send("GET", PATH, "")).isEqualTo("200 {\"level\":\"info\",\"loggers\":{}}");
  }

  /// The answers are those of kube-apiserver.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT | 3          | INFO  | 200 successfully set klog.logging.verbosity to 3
          PUT | 04         | DEBUG | 200 successfully set klog.logging.verbosity to 04
          PUT | 6          | TRACE | 200 successfully set klog.logging.verbosity to 6
          PUT | -1         | INFO  | 400 strconv.ParseUint: parsing "-1": invalid syntax
          PUT | ''         | INFO  | 400 strconv.ParseUint: parsing "": invalid syntax
          PUT | 4294967296 | INFO  | 400 strconv.ParseUint: parsing "4294967296": value out of range
          PUT | 2147483648 | INFO  | 400 failed set klog.logging.verbosity 2147483648: \
          strconv.ParseInt: parsing "2147483648": value out of range
          GET | ''         | INFO  | 406 unsupported http method
          """)
  void verbosityIsSetAsOfKubeApiServer(String method, String body, String level, String answer)
      throws IOException {
    assertThat(send(method, "/debug/flags/v", body)).isEqualTo(answer + "\n");
    assertThat(levelOf(WATCHER)).hasToString(level);
  }
}
