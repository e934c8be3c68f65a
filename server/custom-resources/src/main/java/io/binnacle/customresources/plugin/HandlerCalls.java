package io.binnacle.customresources.plugin;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.api.StatusException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.RequestContext;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Calls one handler of a plugin, so that whatever the handler does fails only its own request.
/// Each call has its own thread: a request that times out then gives back its seats and its memory,
/// even if the handler ignores the interrupt. Thread-safe.
final class HandlerCalls {
  /// Includes the calls that have outlived their requests, so that a handler that hangs collects no
  /// more threads than this.
  static final int MAX_CALLS = 64;

  /// Long enough for a burst of quick calls to take turns.
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  private static final int RETRY_SECONDS = 1;

  private final NamedApi extension;
  private final String subject;
  private final Semaphore freeCalls = new Semaphore(MAX_CALLS, /* fair= */ true);

  /// The handler has returned something that it must not.
  private static final class InvalidResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidResultException(String problem) {
      super("the result is invalid: " + problem);
    }
  }

  /// @param subject what the handler serves, such as `backups.example.com/restore`
  HandlerCalls(NamedApi extension, String subject) {
    this.extension = extension;
    this.subject = subject;
  }

  NamedApi extension() {
    return extension;
  }

  /// Returns the exception with which a call rejects the handler's result.
  static RuntimeException invalidResult(String problem) {
    return new InvalidResultException(problem);
  }

  /// @param method the handler's method, for the log
  /// @param call calls the method and checks its result
  /// @throws ApiException for every failure
  <T> T call(String method, Deadline deadline, Callable<T> call) {
    RequestContext context = RequestContext.current();
    FutureTask<T> task = new FutureTask<>(() -> context.call(call::call));
    try {
      return await(method, task, start(task), deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiErrors.unavailable("the server is shutting down", RETRY_SECONDS);
    } finally {
      task.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  private Thread start(Runnable task) throws InterruptedException {
    if (!freeCalls.tryAcquire(LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
      throw ApiErrors.tooManyRequests(
          describe("is busy with " + MAX_CALLS + " other requests; try again later"),
          RETRY_SECONDS);
    }
    return Thread.ofVirtual()
        .name("api-" + extension.name())
        .start(
            () -> {
              try {
                task.run();
              } finally {
                freeCalls.release();
              }
            });
  }

  private <T> T await(String method, Future<T> task, Thread thread, Deadline deadline)
      throws InterruptedException {
    try {
      return task.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      SpiException overdue =
          new SpiException(ErrorKind.INDETERMINATE, "TIMEOUT", "did not respond in time");
      overdue.setStackTrace(thread.getStackTrace());
      throw fail(method, overdue);
    } catch (ExecutionException e) {
      throw fail(method, Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /// Reports a failure to the plugins' log. The result has no cause, which would be logged again.
  private ApiException fail(String method, Throwable failure) {
    extension.failures().accept(method, failure);
    return switch (failure) {
      case ApiException ofServer -> ofServer;
      case StatusException chosen -> new ApiException(chosen.status());
      case ControllerClient.ApiFailure passedOn -> new ApiException(passedOn.status());
      case SpiException declared -> ApiException.causeOf(declared).orElseGet(() -> error(declared));
      case InvalidResultException _ ->
          ApiErrors.internal(describe("failed: " + failure.getMessage()));
      default -> ApiErrors.internal(describe("failed: " + failure));
    };
  }

  private ApiException error(SpiException failure) {
    String message = String.valueOf(failure.getMessage());
    String named = describe("failed: " + message);
    return switch (failure.kind()) {
      case CALLER -> ApiErrors.badRequest(message);
      case CONFLICT -> new ApiException(Status.failure(409, "Conflict", message));
      case EXHAUSTED -> ApiErrors.tooManyRequests(named, RETRY_SECONDS);
      case UNAVAILABLE -> ApiErrors.unavailable(named, RETRY_SECONDS);
      // Without Retry-After: an action may have taken effect.
      case INDETERMINATE -> new ApiException(Status.failure(504, "Timeout", named));
      case CORRUPT, INTERNAL -> ApiErrors.internal(named);
    };
  }

  private String describe(String what) {
    return "the API extension \"" + extension.name() + "\" for " + subject + " " + what;
  }
}
