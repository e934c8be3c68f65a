package io.binnacle.benchmarks.sweep;

import static io.binnacle.benchmarks.sweep.Task.reading;

import io.binnacle.benchmarks.sweep.Task.Fixture;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;

/// The requests that an API server passes on to a kubelet.
final class KubeletTasks {
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int BLOCKS_PER_MEBIBYTE = 32;
  private static final int TIMEOUT_MILLIS = 60_000;

  private static final Fixture LOGGING_POD =
      new Fixture("logs", t -> createPod(t, t.services().port()));
  private static final Fixture ECHOING_POD =
      new Fixture("exec", t -> createPod(t, t.services().echoPort()));

  static final List<Task> ALL =
      List.of(
          reading(
              "Read 1 MB of logs",
              5,
              LOGGING_POD,
              t -> t.each(_ -> t.api().accepting("*/*").drain(t.core("pods/web/log")))),
          reading("Exec a short command", 10, ECHOING_POD, t -> exec(t, t.size(), 1)),
          reading(
              "Copy 1 MB both ways through exec",
              5,
              ECHOING_POD,
              t -> exec(t, 1, t.size() * BLOCKS_PER_MEBIBYTE)));

  private KubeletTasks() {}

  private static void createPod(Trial trial, int kubeletPort) {
    trial
        .api()
        .post(
            "/api/v1/nodes",
            """
            {'metadata':{'name':'%s'},'spec':{'unschedulable':true},'status':{
             'addresses':[{'type':'InternalIP','address':'127.0.0.1'}],'daemonEndpoints':{'kubeletEndpoint':{'Port':%d}}}}
            """
                .formatted(trial.namespace(), kubeletPort));
    trial
        .api()
        .post(
            trial.core("pods"),
            "{'metadata':{'name':'web'},'spec':{'nodeName':'%s','containers':[{'name':'c','image':'i'}]}}"
                .formatted(trial.namespace()));
  }

  private static void exec(Trial trial, int commands, int blocks)
      throws IOException, GeneralSecurityException {
    URI server = URI.create(trial.api().server());
    String request =
        "POST %s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\nContent-Length: 0\r\n%s"
            .formatted(
                trial.core("pods/web/exec?command=cat&stdin=true&stdout=true"),
                server.getAuthority(),
                Credentials.ADMIN_TOKEN,
                EchoKubelet.UPGRADE);
    byte[] block = new byte[BLOCK_BYTES];
    for (int command = 0; command < commands; command++) {
      // As each run of kubectl, it has no session to resume.
      SSLContext tls = trial.credentials().anonymous();
      try (Socket socket =
          tls.getSocketFactory().createSocket(server.getHost(), server.getPort())) {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        String head = EchoKubelet.readHead(socket.getInputStream());
        if (!head.startsWith("HTTP/1.1 101 ")) {
          throw new IOException(head);
        }
        for (int i = 0; i < blocks; i++) {
          socket.getOutputStream().write(block);
          if (socket.getInputStream().readNBytes(block, 0, BLOCK_BYTES) < BLOCK_BYTES) {
            throw new IOException("the stream ended early");
          }
        }
      }
    }
  }
}
