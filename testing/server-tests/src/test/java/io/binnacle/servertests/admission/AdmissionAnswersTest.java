package io.binnacle.servertests.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embeddedserver.TimelessServer;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends the requests in `requests.yaml` to a whole server, and compares its answers with those of
/// kube-apiserver 1.36.
class AdmissionAnswersTest {
  private static final String PLUGINS =
      "AlwaysAdmit,AlwaysPullImages,DenyServiceExternalIPs,EventRateLimit,"
          + "ExtendedResourceToleration,ImagePolicyWebhook,LimitPodHardAntiAffinityTopology,"
          + "NamespaceAutoProvision,NamespaceExists,OwnerReferencesPermissionEnforcement";

  @TempDir private Path folder;

  @Test
  void respondsLikeKubeApiServer() throws Exception {
    ObjectValue table =
        ObjectValue.of(
            "requests", YamlReader.parse(Files.readAllBytes(file("requests.yaml"))).value());
    SoftAssertions answers = new SoftAssertions();
    try (FakeImagePolicy webhook = new FakeImagePolicy();
        TimelessServer server = start(webhook)) {
      for (Value item : table.items("requests")) {
        ObjectValue request = (ObjectValue) item;
        answers
            .assertThat(send(server, request))
            .as(request.text("what").orElseThrow())
            .isEqualTo(request.get("answer").orElseThrow());
      }
    }
    answers.assertAll();
    assertThat(table.items("requests")).isNotEmpty();
  }

  private TimelessServer start(FakeImagePolicy webhook) throws Exception {
    Path kubeconfig = webhook.writeKubeconfig(folder);
    Files.copy(file("admission.yaml"), folder.resolve("admission.yaml"));
    Files.writeString(
        folder.resolve("image-policy.yaml"),
        "{imagePolicy: {kubeConfigFile: '" + kubeconfig + "', denyTTL: -1}}");
    return new TimelessServer(
        List.of(
            "--kubernetes-version=1.36",
            "--authorization-mode=RBAC",
            "--enable-admission-plugins=" + PLUGINS,
            "--admission-control-config-file=" + folder.resolve("admission.yaml")));
  }

  private static Path file(String name) throws URISyntaxException {
    return Path.of(
        Objects.requireNonNull(AdmissionAnswersTest.class.getResource(name), name).toURI());
  }

  private static ObjectValue send(TimelessServer server, ObjectValue request) throws Exception {
    String[] line = request.text("send").orElseThrow().split(" ", 2);
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("Content-Type", List.of("application/json"));
    ObjectValue with = request.object("with").orElse(ObjectValue.empty());
    with.names().forEach(name -> headers.put(name, List.of(with.text(name).orElseThrow())));
    request.text("as").ifPresent(user -> headers.put("Impersonate-User", List.of(user)));
    byte[] body =
        request.get("body").map(JsonWriter::text).orElse("").getBytes(StandardCharsets.UTF_8);
    try (HttpReply reply =
        server.send(new HttpCall(line[0], line[1], headers, ByteBuffer.wrap(body)))) {
      ObjectValue content = JsonReader.readStored(reply.body().readAllBytes());
      return answer(request, reply.status(), reply.headers(), content);
    }
  }

  private static ObjectValue answer(
      ObjectValue request, int status, Map<String, List<String>> headers, ObjectValue content)
      throws Exception {
    ObjectValue.Builder answer = ObjectValue.builder().put("code", status);
    if (status >= 300) {
      for (String name : List.of("reason", "message", "details")) {
        content.get(name).ifPresent(value -> answer.put(name, value));
      }
    }
    List<String> warnings = headers.getOrDefault("warning", List.of());
    if (!warnings.isEmpty()) {
      answer.put(
          "warnings",
          ListValue.of(
              warnings.stream()
                  .map(AdmissionAnswersTest::textOf)
                  .map(Value::of)
                  .toArray(Value[]::new)));
    }
    if (status < 300 && request.has("see")) {
      ObjectValue.Builder values = ObjectValue.builder();
      for (Value pointer : request.items("see")) {
        String path = ((TextValue) pointer).text();
        values.put(path, at(content, path));
      }
      answer.put("values", values.build());
    }
    // The end of a generated name is random.
    return JsonReader.readStored(
        JsonWriter.text(answer.build())
            .replaceAll("\\ba-[a-z0-9]{5}\\b", "a-xxxxx")
            .getBytes(StandardCharsets.UTF_8));
  }

  private static Value at(Value value, String pointer) {
    Value found = value;
    for (String step : pointer.substring(1).split("/", -1)) {
      found =
          switch (found) {
            case ObjectValue object -> object.get(step).orElse(NullValue.NULL);
            case ListValue list -> list.items().get(Integer.parseInt(step));
            default -> NullValue.NULL;
          };
    }
    return found;
  }

  private static String textOf(String warning) {
    return warning.substring(warning.indexOf('"') + 1, warning.lastIndexOf('"'));
  }
}
