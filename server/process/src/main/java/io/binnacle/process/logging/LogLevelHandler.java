package io.binnacle.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.httpserver.JsonResponse;
import io.binnacle.httpserver.Route;
import io.binnacle.httpserver.Router;
import io.binnacle.json.Json;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shows and changes the log levels of the process: `/binnacle/log-levels`, and kube-apiserver's
/// `/debug/flags/v`. Thread-safe.
public final class LogLevelHandler {
  public static final String PATH = "/binnacle/log-levels";

  private static final Logger LOG = LoggerFactory.getLogger(LogLevelHandler.class);
  private static final List<Level> LEVELS =
      List.of(Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG, Level.TRACE);

  private final LogLevels levels;

  /// The response of [#PATH].
  public record Levels(String level, Map<String, String> loggers) {}

  /// The body of a PUT.
  public record LevelChange(String level) {}

  LogLevelHandler(LoggerContext context) {
    this.levels = new LogLevels(context);
  }

  /// Returns the handler for this process, whose present level is the one to go back to; one that
  /// answers nothing if the process does not log by Logback.
  public static PathHandler ofProcess() {
    return LoggerFactory.getILoggerFactory() instanceof LoggerContext context
        ? new LogLevelHandler(context).routes()
        : PathHandler.NONE;
  }

  PathHandler routes() {
    return new Router(
        Route.get(PATH, _ -> currentLevels()),
        Route.put(PATH, change(call -> levels.setGeneral(requestedLevel(call.request())))),
        Route.delete(PATH, change(_ -> levels.resetAll())),
        Route.put(
            PATH + "/<logger>",
            change(
                call ->
                    levels.set(loggers(call.parameter("logger")), requestedLevel(call.request())))),
        Route.delete(
            PATH + "/<logger>", change(call -> levels.reset(loggers(call.parameter("logger"))))),
        Route.any("/debug/flags/v", call -> setVerbosity(call.request())));
  }

  private Route.Handler change(Consumer<Route.Call> change) {
    return call -> {
      change.accept(call);
      logChange();
      return currentLevels();
    };
  }

  private List<String> loggers(String name) {
    List<String> found = levels.find(name);
    if (found.isEmpty()) {
      throw new ApiException(
          Status.failure(
              404,
              "NotFound",
              "there is no logger "
                  + FieldError.quote(name)
                  + "; a class has a logger only after its first use, so try its package"));
    }
    List<String> allowed =
        found.stream().filter(logger -> !ErrorStreamLogging.mayLogSecrets(logger)).toList();
    if (allowed.isEmpty()) {
      throw ApiErrors.badRequest(
          "the level of "
              + FieldError.quote(name)
              + " cannot be changed: the web server would log tokens and Secrets");
    }
    return allowed;
  }

  private static Level requestedLevel(RawRequest request) {
    String name = requestedName(request);
    return LEVELS.stream()
        .filter(level -> nameOf(level).equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                ApiErrors.badRequest(
                    name.isEmpty()
                        ? "the body must be {\"level\": LEVEL}"
                        : FieldError.quote(name) + " is not error, warn, info, debug or trace"));
  }

  /// Returns an empty name if the body is other JSON than a [LevelChange].
  private static String requestedName(RawRequest request) {
    Value body;
    try {
      body = JsonReader.read(request.body().read());
    } catch (MalformedException e) {
      throw ApiErrors.badRequest("the body is not JSON: " + e.getMessage());
    }
    try {
      return Json.readStrictly(body, LevelChange.class).level();
    } catch (MalformedException e) {
      return "";
    }
  }

  private Response currentLevels() {
    LogLevels.Current current = levels.current();
    Map<String, String> loggers = new LinkedHashMap<>();
    current.loggers().forEach((logger, level) -> loggers.put(logger, nameOf(level)));
    return JsonResponse.of(new Levels(nameOf(current.general()), loggers));
  }

  /// A warning, so that it explains a log that has become quiet.
  private void logChange() {
    LogLevels.Current current = levels.current();
    LOG.atWarn()
        .addKeyValue("general", current.general())
        .addKeyValue("loggers", current.loggers())
        .log("log levels changed");
  }

  private static String nameOf(Level level) {
    return level.toString().toLowerCase(Locale.ROOT);
  }

  /// Answers as kube-apiserver does, whose errors are those of Go's parsers.
  private Response setVerbosity(RawRequest request) {
    if (!request.method().equals("PUT")) {
      return text(406, "unsupported http method");
    }
    String body = new String(request.body().read(), StandardCharsets.UTF_8);
    String parsing = ": parsing " + FieldError.quote(body) + ": ";
    if (!body.matches("[0-9]+")) {
      return text(400, "strconv.ParseUint" + parsing + "invalid syntax");
    }
    long verbosity = saturated(body);
    if (verbosity >= 1L << Integer.SIZE) {
      return text(400, "strconv.ParseUint" + parsing + "value out of range");
    }
    if (verbosity > Integer.MAX_VALUE) {
      return text(
          400,
          "failed set klog.logging.verbosity "
              + body
              + ": strconv.ParseInt"
              + parsing
              + "value out of range");
    }
    levels.setGeneral(JsonLines.levelOf(verbosity));
    logChange();
    return text(200, "successfully set klog.logging.verbosity to " + body);
  }

  private static long saturated(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException tooLarge) {
      return Long.MAX_VALUE;
    }
  }

  private static Response text(int status, String line) {
    return new Response.Content(
        status,
        "text/plain",
        List.of(new Header("X-Content-Type-Options", "nosniff")),
        List.of((line + "\n").getBytes(StandardCharsets.UTF_8)));
  }
}
