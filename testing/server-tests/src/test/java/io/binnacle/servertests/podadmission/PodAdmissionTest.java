package io.binnacle.servertests.podadmission;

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
import io.binnacle.testing.Tier;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sends the requests in each folder's `requests.yaml` to a whole server, and compares its answers
/// with those of kube-apiserver 1.36.
@Tag(Tier.FULL)
class PodAdmissionTest {
  private static final Pattern METRIC = Pattern.compile("(?m)^(pod_security_\\w+)\\{(.*)} (\\d+)$");

  /// @param folder has the requests and the configuration of the plugins
  /// @param enabled the plugins to enable besides those on by default
  @ParameterizedTest
  @CsvSource({"security,", "placement,'PodNodeSelector,PodTolerationRestriction'"})
  void respondsLikeKubeApiServer(String folder, @Nullable String enabled) throws Exception {
    ObjectValue table =
        ObjectValue.of(
            "requests",
            YamlReader.parse(Files.readAllBytes(file(folder + "/requests.yaml"))).value());
    SoftAssertions answers = new SoftAssertions();
    try (TimelessServer server =
        new TimelessServer(
            List.of(
                "--admission-control-config-file=" + file(folder + "/admission.yaml"),
                "--enable-admission-plugins=" + (enabled == null ? "" : enabled),
                "--disable-admission-plugins=ServiceAccount",
                "--kubernetes-version=1.36"))) {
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

  private static Path file(String name) throws URISyntaxException {
    return Path.of(Objects.requireNonNull(PodAdmissionTest.class.getResource(name), name).toURI());
  }

  private static ObjectValue send(TimelessServer server, ObjectValue request) throws Exception {
    String[] line = request.text("send").orElseThrow().split(" ", 2);
    Map<String, List<String>> headers = new HashMap<>();
    headers.put("Content-Type", List.of("application/json"));
    ObjectValue with = request.object("with").orElse(ObjectValue.empty());
    with.names().forEach(name -> headers.put(name, List.of(with.text(name).orElseThrow())));
    byte[] body =
        request.get("body").map(JsonWriter::text).orElse("").getBytes(StandardCharsets.UTF_8);
    try (HttpReply reply =
        server.send(new HttpCall(line[0], line[1], headers, ByteBuffer.wrap(body)))) {
      byte[] content = reply.body().readAllBytes();
      ObjectValue.Builder answer = ObjectValue.builder().put("code", reply.status());
      if (line[1].equals("/metrics")) {
        answer.put("metrics", metrics(new String(content, StandardCharsets.UTF_8)));
      }
      if (reply.status() >= 300) {
        ObjectValue status = JsonReader.readStored(content);
        answer.put("message", status.get("message").orElseThrow());
        answer.put("details", status.get("details").orElse(ObjectValue.empty()));
      } else if (request.has("see")) {
        answer.put("values", values(JsonReader.readStored(content), request.items("see")));
      }
      List<String> warnings = reply.headers().getOrDefault("warning", List.of());
      if (!warnings.isEmpty()) {
        answer.put("warnings", texts(warnings.stream().map(PodAdmissionTest::textOf).toList()));
      }
      String text = JsonWriter.text(answer.build());
      // The end of a generated name is random.
      return JsonReader.readStored(
          text.replaceAll("\\ba-[a-z0-9]{5}\\b", "a-xxxxx").getBytes(StandardCharsets.UTF_8));
    }
  }

  /// @param pointers JSON pointers through objects
  private static Value values(ObjectValue object, List<Value> pointers) {
    ObjectValue.Builder values = ObjectValue.builder();
    for (Value pointer : pointers) {
      String path = ((TextValue) pointer).text();
      values.put(path, object.at(path.substring(1).split("/", -1)).orElse(NullValue.NULL));
    }
    return values.build();
  }

  private static Value texts(List<String> texts) {
    return ListValue.of(texts.stream().map(Value::of).toArray(Value[]::new));
  }

  private static String textOf(String warning) {
    return warning.substring(warning.indexOf('"') + 1, warning.lastIndexOf('"'));
  }

  /// Returns the plugin's counters, each with its labels in order.
  private static Value metrics(String text) {
    return texts(
        METRIC
            .matcher(text)
            .results()
            .map(
                counter ->
                    counter.group(1)
                        + " "
                        + Arrays.stream(counter.group(2).replace("\"", "").split(","))
                            .sorted()
                            .collect(Collectors.joining(" "))
                        + " "
                        + counter.group(3))
            .sorted()
            .toList());
  }
}
