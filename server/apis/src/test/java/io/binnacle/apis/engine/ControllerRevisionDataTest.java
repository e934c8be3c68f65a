package io.binnacle.apis.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.apis.Kinds;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.write.PatchOperation;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The `data` of a ControllerRevision is immutable byte by byte. `RecordedSequencesIT` has the
/// cases with webhooks and server-side apply.
class ControllerRevisionDataTest {
  private static final String REVISIONS = "/apis/apps/v1/namespaces/default/controllerrevisions";
  private static final ObjectKey KEY = new ObjectKey("default", "a");
  private static final ResourceDefinition RESOURCE =
      Kinds.of("controllerrevisions.apps").resource();

  private EngineFixture engine;
  private RemoteClient client;

  @BeforeEach
  void open() throws Exception {
    engine = new EngineFixture();
    client = new RemoteClient(engine);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {"a":1,"b":2} | application/json | 200 | 200
      {"b":1,"a":2} | application/json | 200 | 422
      {"b":1,"a":2} | application/yaml | 200 | 200
      {"a": 1}      | application/json | 422 | 422
      {"a":"<"}     | application/json | 422 | 422
      {"a":"\\" b"} | application/json | 200 | 200
      {"a":"\\/"}   | application/json | 200 | 422
      """)
  void aPatchMustLeaveTheTextAsItIs(String data, String type, int merge, int strategic) {
    assertThat(client.send("POST " + REVISIONS, revision(1, data), type).code()).isEqualTo(201);

    assertThat(patch(PatchOperation.MERGE_PATCH)).isEqualTo(merge);
    assertThat(patch(PatchOperation.STRATEGIC_MERGE_PATCH)).isEqualTo(strategic);
  }

  @Test
  void onlyTheRevisionCanChange() {
    store("\"data\":{\"a\":1}");

    assertThat(put(2, "{\"a\":1}").code()).isEqualTo(200);
    assertThat(put(2, "{\"a\": 1}").code()).isEqualTo(422);
    assertThat(put(-1, "{\"a\":2}").text("message"))
        .endsWith(
            "[revision: Invalid value: -1: must be greater than or equal to 0,"
                + " data: Invalid value: {\"a\":2}: field is immutable]");
  }

  @Test
  void anErrorQuotesTheEscapesOfTheClient() {
    store("\"data\":{\"a\":\"/\"}");

    assertThat(put(1, "{\"a\": \"\\/\"}").text("message"))
        .endsWith("data: Invalid value: {\"a\":\"\\/\"}: field is immutable");
  }

  @Test
  void theStoredTextIsHiddenAndSurvivesUpdates() {
    // A sample of the stored format, which must never change.
    store("\"data\":{\"a\":1},\"rawJson\":{\"data\":[\"{\\\"a\\\": 1}\"]}");

    assertThat(put(2, "{\"a\": 1}").code()).isEqualTo(200);
    assertThat(put(3, "{\"a\":1}").code()).isEqualTo(422);
    assertThat(
            engine
                .store
                .get(RESOURCE, KEY, ResourceVersions.NEWEST, Deadline.usual())
                .orElseThrow()
                .value()
                .names())
        .doesNotContain("rawJson");
  }

  @Test
  void unsortedDataOfAnEarlierReleaseIsComparedByValue() {
    store("\"data\":{\"b\":1,\"a\":2}");

    assertThat(patch(PatchOperation.STRATEGIC_MERGE_PATCH)).isEqualTo(200);
    assertThat(put(2, "{\"b\":2,\"a\":2}").code()).isEqualTo(422);
  }

  @Test
  void protobufKeepsWhitespace() {
    String type = "application/vnd.kubernetes.protobuf";
    assertThat(client.send("POST " + REVISIONS, protobuf("{\"a\":1}\n"), type).code())
        .isEqualTo(201);

    assertThat(patch(PatchOperation.MERGE_PATCH)).isEqualTo(422);
    assertThat(client.send("PUT " + REVISIONS + "/a", protobuf("{\"a\":1}\n"), type).code())
        .isEqualTo(200);
    assertThat(client.send("PUT " + REVISIONS + "/a", protobuf("{\"a\":1}"), type).code())
        .as("the text that a client reads")
        .isEqualTo(200);
  }

  /// The message is so short that all its bytes are ASCII.
  private static String protobuf(String data) {
    ProtobufMessage.Builder revision =
        ProtobufMessage.builder()
            .put(1, ProtobufMessage.builder().put(1, "a"))
            .put(2, ProtobufMessage.builder().put(1, data));
    return "k8s\0" + new String(ProtobufMessage.builder().put(2, revision).toBytes(), UTF_8);
  }

  private void store(String members) {
    String json =
        """
        {"kind":"ControllerRevision","apiVersion":"apps/v1",
         "metadata":{"name":"a","namespace":"default","uid":"1"},"revision":1,%s}
        """
            .formatted(members);
    engine.store.create(
        RESOURCE, KEY, JsonReader.readStored(json.getBytes(UTF_8)), Deadline.usual());
  }

  private static String revision(int number, String data) {
    return "{\"metadata\":{\"name\":\"a\"},\"revision\":%d,\"data\": %s }".formatted(number, data);
  }

  private Answer put(int number, String data) {
    return client.send("PUT " + REVISIONS + "/a", revision(number, data), "application/json");
  }

  private int patch(String type) {
    return client.send("PATCH " + REVISIONS + "/a", "{\"revision\":2}", type).code();
  }
}
