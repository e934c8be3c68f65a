package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.PollInterval;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cluster.maintenance.ScrubHandler;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.FileProblem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Has a running server check all files of its store, and prints the damaged ones.
public final class ScrubCommand {
  private static final int NOT_FOUND = 404;
  private static final PollInterval POLL_INTERVAL = new PollInterval(Duration.ofMillis(500));

  private ScrubCommand() {}

  public static int run(CommandCall call) throws SpiException {
    List<FileProblem> problems;
    try (ApiClient client = call.client()) {
      ScrubHandler.Progress scrub = start(client);
      while (!scrub.finished()) {
        scrub = poll(client, scrub.id());
      }
      problems = scrub.problems().orElse(List.of());
    }
    if (problems.isEmpty()) {
      call.print("all files of this server's store are intact");
      return ExitStatus.CLEAN;
    }
    descriptionsByFile(problems)
        .forEach((file, text) -> call.print(TerminalText.escaped(file + ": " + text)));
    return ExitStatus.FAILURE;
  }

  private static ScrubHandler.Progress start(ApiClient client) throws ClientException {
    ApiResponse response = client.post(ScrubHandler.PATH);
    if (response.status() == NOT_FOUND) {
      throw new ClientException(
          "the server's release cannot scrub; upgrade it, or stop it and run \"binnacle verify\"");
    }
    return response.as(ScrubHandler.Progress.class);
  }

  private static ScrubHandler.Progress poll(ApiClient client, String id) throws ClientException {
    POLL_INTERVAL.await();
    ApiResponse response;
    try {
      response = client.get(ScrubHandler.PATH + "/" + id);
    } catch (ClientException e) {
      throw new ClientException(
          "the server may have stopped because the scrub found damage, so read its log: "
              + e.getMessage(),
          e);
    }
    return response.as(ScrubHandler.Progress.class);
  }

  private static Map<String, String> descriptionsByFile(List<FileProblem> problems) {
    Map<String, String> byFile = new TreeMap<>();
    for (FileProblem problem : problems) {
      byFile.merge(problem.file(), problem.description(), (first, second) -> first + "; " + second);
    }
    return byFile;
  }
}
