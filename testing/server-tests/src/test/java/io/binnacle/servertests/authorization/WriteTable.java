package io.binnacle.servertests.authorization;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cli.ServerHere;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A table of requests with kube-apiserver's answers, in their order. Its form is explained in the
/// tables' README.md.
record WriteTable(List<Row> rows) {
  private static final int COLUMNS = 4;
  private static final Pattern UID = Pattern.compile("<uid ([^>]+)>");
  private static final Pattern ANY_UID = Pattern.compile("(?<=\")[0-9a-f-]{36}(?=\")");

  /// A request, and its answer.
  record Row(String subject, String request, String body, String answer) {}

  static WriteTable read(String name) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (String line : AccessTable.resource(name + ".txt").lines().toList()) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        String[] columns = line.split(" \\| ", COLUMNS);
        rows.add(new Row(columns[0], columns[1], columns[2], columns[3]));
      }
    }
    return new WriteTable(rows);
  }

  /// Returns the requests that a server answers differently, with its answers.
  ///
  /// @param certificate the administrator's, who speaks for the users
  List<String> differences(ServerHere server, Path certificate) throws Exception {
    List<String> differences = new ArrayList<>();
    try (InputStream in = Files.newInputStream(certificate)) {
      X509Certificate administrator =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
      for (Row row : rows) {
        String answer = answer(server.handle(request(withUids(row, server), administrator)));
        if (!answer.equals(row.answer())) {
          differences.add(row + "\n but here: " + answer);
        }
      }
    }
    return differences;
  }

  /// Replaces each `<uid PATH>` in the body by the UID of the object at that path.
  private static Row withUids(Row row, ServerHere server) throws Exception {
    String body = row.body();
    for (Matcher found = UID.matcher(row.body()); found.find(); ) {
      ObjectValue object = server.admin().get(found.group(1)).object();
      body = body.replace(found.group(), object.text("metadata", "uid").orElseThrow());
    }
    return new Row(row.subject(), row.request(), body, row.answer());
  }

  private static RawRequest request(Row row, X509Certificate administrator) {
    String[] names = row.subject().split(" \\+", -1);
    String[] methodAndPath = row.request().split(" ", 2);
    boolean isPatch = methodAndPath[0].equals("PATCH");
    Map<String, List<String>> headers = new HashMap<>();
    headers.put(
        "content-type", List.of(isPatch ? "application/merge-patch+json" : "application/json"));
    headers.put("accept", List.of("application/json"));
    headers.put("impersonate-user", List.of(names[0]));
    if (names.length > 1) {
      headers.put("impersonate-group", List.of(names[1]));
    }
    return new RawRequest(
        methodAndPath[0],
        methodAndPath[1],
        Query.none(),
        new Headers(headers),
        () -> row.body().getBytes(StandardCharsets.UTF_8),
        InetAddress.getLoopbackAddress(),
        List.of(administrator));
  }

  private static String answer(Response response) {
    if (response.status() < 300) {
      return Integer.toString(response.status());
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(((Response.Content) response).body().toArray());
    String message = JsonReader.readStored(bytes.toByteArray()).text("message").orElse("");
    return response.status()
        + " "
        + ANY_UID.matcher(message).replaceAll("UID").replace("\n", "\\n");
  }
}
