package io.binnacle.javac;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.codehaus.plexus.compiler.CompilerMessage;
import org.codehaus.plexus.compiler.CompilerResult;

/** A running {@link JavacWorker}. Thread-safe. */
final class JavacProcess {
  private final Process process;
  private final Map<String, CompletableFuture<CompilerResult>> pending = new ConcurrentHashMap<>();

  private JavacProcess(Process process) {
    this.process = process;
  }

  static JavacProcess start(Path java) throws IOException {
    String classes =
        JavacWorker.class.getProtectionDomain().getCodeSource().getLocation().toString();
    Process process =
        new ProcessBuilder(
                java.toString(),
                // A build ends before the optimizing JIT compiler has paid for itself.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseParallelGC",
                // Otherwise the young generation grows to gigabytes, without being faster.
                "-Xmn256m",
                "--class-path=" + Path.of(URI.create(classes)),
                JavacWorker.class.getName())
            .redirectErrorStream(true)
            .start();
    JavacProcess started = new JavacProcess(process);
    var output = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
    Thread reader = new Thread(() -> output.lines().forEach(started::receive), "javac");
    reader.setDaemon(true);
    reader.start();
    return started;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Compiles with these arguments of javac, whose paths must be absolute. */
  CompilerResult compile(List<String> arguments) throws IOException {
    String id = UUID.randomUUID().toString();
    CompletableFuture<CompilerResult> result = new CompletableFuture<>();
    pending.put(id, result);
    send(id, arguments);
    CompletableFuture.anyOf(result, process.onExit()).join();
    if (!result.isDone()) {
      throw new IOException("javac exited with status " + process.exitValue());
    }
    return result.join();
  }

  private synchronized void send(String id, List<String> arguments) throws IOException {
    StringJoiner request = new StringJoiner(JavacWorker.SEPARATOR, "", "\n").add(id);
    arguments.stream().map(JavacWorker::encode).forEach(request::add);
    process.getOutputStream().write(request.toString().getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  private void receive(String line) {
    String[] fields = line.split(JavacWorker.SEPARATOR, -1);
    if (fields[0].equals(JavacWorker.RESPONSE)) {
      CompilerResult result =
          result(Boolean.parseBoolean(fields[2]), JavacWorker.decode(fields[3]));
      Objects.requireNonNull(pending.remove(fields[1])).complete(result);
    } else {
      System.err.println(line);
    }
  }

  private static CompilerResult result(boolean succeeded, String output) {
    CompilerMessage.Kind kind = succeeded ? CompilerMessage.Kind.NOTE : CompilerMessage.Kind.ERROR;
    return new CompilerResult(
        succeeded,
        output.isBlank() ? List.of() : List.of(new CompilerMessage(output.strip(), kind)));
  }
}
