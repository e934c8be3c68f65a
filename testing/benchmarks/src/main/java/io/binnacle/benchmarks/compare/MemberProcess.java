package io.binnacle.benchmarks.compare;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A child process with one member of a store and its clients, which work on request. Used by one
/// thread.
final class MemberProcess implements AutoCloseable {
  private static final long STOP_SECONDS = 30;

  private final String name;
  private final Process process;
  private final BufferedWriter requests;
  private final BufferedReader responses;

  private MemberProcess(String name, Process process) {
    this.name = name;
    this.process = process;
    this.requests = process.outputWriter(StandardCharsets.UTF_8);
    this.responses = process.inputReader(StandardCharsets.UTF_8);
  }

  static MemberProcess launch(String name, List<String> command, Path folder) throws IOException {
    return new MemberProcess(
        name,
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start());
  }

  void awaitReady() throws IOException {
    String first = receive();
    if (!"ready".equals(first)) {
      throw new IOException(name + " did not start: " + first);
    }
  }

  void send(String request) throws IOException {
    requests.write(request + "\n");
    requests.flush();
  }

  String receive() throws IOException {
    String response = responses.readLine();
    if (response == null) {
      throw new IOException(name + " ended");
    }
    return response;
  }

  String ask(String request) throws IOException {
    send(request);
    return receive();
  }

  @Override
  public void close() throws IOException {
    requests.close();
    try {
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
