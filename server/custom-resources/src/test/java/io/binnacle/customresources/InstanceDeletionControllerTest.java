package io.binnacle.customresources;

import static io.binnacle.customresources.CrdFixture.DEFINITIONS;
import static io.binnacle.customresources.CrdFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InstanceDeletionControllerTest {
  private static final String NAME = "gadgets.example.com";
  private static final String DEFINITION = DEFINITIONS + "/" + NAME;
  private static final String GADGETS = "/apis/example.com/v1/namespaces/ns/gadgets";

  private CrdFixture fixture;

  @BeforeEach
  void start() throws Exception {
    fixture = new CrdFixture().start();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private int status(String request) {
    return fixture.engine.send(request).code();
  }

  private void define(String... versions) {
    fixture.define(NAME, "Gadget", versions);
    fixture.awaitCondition(NAME, "Established=True");
  }

  private void create(String name, String finalizers) {
    fixture.create(
        GADGETS,
        """
        {"apiVersion":"example.com/v1","kind":"Gadget",
         "metadata":{"name":"%s","finalizers":[%s]}}
        """
            .formatted(name, finalizers));
  }

  @Test
  void aCrdStaysUntilTheFinalizersOfItsObjectsAreDone() {
    define("v1");
    create("free", "");
    create("held", "\"example.com/hold\"");
    Answer deleted = fixture.engine.send("DELETE " + DEFINITION);
    assertThat(deleted.code()).isEqualTo(200);
    fixture.awaitCondition(
        NAME,
        "Terminating=True InstanceDeletionInProgress: CustomResource deletion is in progress");
    await(() -> status("GET " + GADGETS + "/free") == 404);
    await(
        () ->
            !fixture
                .engine
                .send("GET " + GADGETS + "/held")
                .text("metadata", "deletionTimestamp")
                .isEmpty());
    assertThat(status("GET " + DEFINITION)).isEqualTo(200);

    fixture.engine.patch(GADGETS + "/held", "{\"metadata\":{\"finalizers\":null}}");
    await(() -> status("GET " + DEFINITION) == 404);
    await(() -> status("GET " + GADGETS) == 404);
  }

  /// Somebody gave up waiting, removed the finalizer and created the definition again.
  @Test
  void theObjectsOfACrdThatWasCreatedAgainStay() throws Exception {
    define("v1");
    create("held", "\"example.com/hold\"");
    fixture.engine.send("DELETE " + DEFINITION);
    await(
        () ->
            !fixture
                .engine
                .send("GET " + GADGETS + "/held")
                .text("metadata", "deletionTimestamp")
                .isEmpty());
    fixture.engine.patch(DEFINITION, "{\"metadata\":{\"finalizers\":null}}");
    assertThat(status("GET " + DEFINITION)).isEqualTo(404);
    define("v1");
    create("new", "");
    fixture.engine.patch(GADGETS + "/held", "{\"metadata\":{\"finalizers\":null}}");
    await(() -> status("GET " + GADGETS + "/held") == 404);
    // Another definition is deleted meanwhile, which takes longer than a look at the objects.
    fixture.define("others.example.com", "Other", "v1");
    fixture.awaitCondition("others.example.com", "Established=True");
    fixture.engine.send("DELETE " + DEFINITIONS + "/others.example.com");
    await(() -> status("GET " + DEFINITIONS + "/others.example.com") == 404);
    assertThat(status("GET " + GADGETS + "/new")).isEqualTo(200);
  }

  @Test
  void deletesObjectsEvenIfNoVersionIsServed() {
    define("v1");
    create("one", "");
    String unserved = CrdFixture.definition(NAME, "Gadget", "-v1");
    String version = fixture.engine.send("GET " + DEFINITION).text("metadata", "resourceVersion");
    assertThat(
            fixture
                .engine
                .send(
                    "PUT " + DEFINITION,
                    unserved.replace(
                        "\"metadata\":{", "\"metadata\":{\"resourceVersion\":\"" + version + "\","))
                .code())
        .isEqualTo(200);
    await(() -> status("GET " + GADGETS) == 404);
    fixture.engine.send("DELETE " + DEFINITION);
    await(() -> status("GET " + DEFINITION) == 404);
    define("v1");
    assertThat(fixture.engine.send("GET " + GADGETS).body().items("items")).isEmpty();
  }

  /// What conversion webhooks are gone with their operator.
  @Test
  void deletesObjectsWithoutTheConversionWebhook() {
    define("v1", "v2");
    create("one", "");
    assertThat(
            fixture
                .engine
                .patch(
                    DEFINITION,
                    """
                    {"spec":{"conversion":{"strategy":"Webhook","webhook":{
                     "conversionReviewVersions":["v1"],
                     "clientConfig":{"service":{"namespace":"gone","name":"gone"}}}}}}
                    """)
                .code())
        .isEqualTo(200);
    await(() -> status("GET " + GADGETS.replace("v1", "v2")) == 500);
    assertThat(status("GET " + GADGETS)).isEqualTo(200);
    fixture.engine.send("DELETE " + DEFINITION);
    await(() -> status("GET " + DEFINITION) == 404);
  }

  /// A definition is served when its names are accepted, before it is established.
  @Test
  void deletesObjectsEvenIfTheCrdWasNotEstablished() {
    String invalidBundle =
        """
        "conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],
         "clientConfig":{"url":"https://127.0.0.1/","caBundle":"eA=="}}},"versions":\
        """;
    fixture.create(
        DEFINITIONS,
        CrdFixture.definition(NAME, "Gadget", "v1").replace("\"versions\":", invalidBundle));
    fixture.awaitCondition(NAME, "Established=False InvalidCABundle");
    await(() -> status("GET " + GADGETS) == 200);
    create("held", "\"example.com/hold\"");
    fixture.engine.send("DELETE " + DEFINITION);
    await(
        () ->
            !fixture
                .engine
                .send("GET " + GADGETS + "/held")
                .text("metadata", "deletionTimestamp")
                .isEmpty());
    fixture.engine.patch(GADGETS + "/held", "{\"metadata\":{\"finalizers\":null}}");
    await(() -> status("GET " + DEFINITION) == 404);
  }

  @Test
  void aCrdThatWasNeverServedIsDeletedImmediately() {
    define("v1");
    fixture.define("others.example.com", "Gadget", "v1");
    fixture.awaitCondition("others.example.com", "NamesAccepted=False");
    fixture.engine.send("DELETE " + DEFINITIONS + "/others.example.com");
    await(() -> status("GET " + DEFINITIONS + "/others.example.com") == 404);
  }

  /// Clients that restore a status may leave the conditions out.
  @Test
  void aCrdWithoutConditionsIsDeleted() {
    define("v1");
    assertThat(
            fixture
                .engine
                .patch(DEFINITION + "/status", "{\"status\":{\"conditions\":null}}")
                .code())
        .isEqualTo(200);
    fixture.engine.send("DELETE " + DEFINITION);
    await(() -> status("GET " + DEFINITION) == 404);
  }

  @Test
  void onlyTheLeaderDeletes() {
    define("v1");
    create("one", "");
    fixture.leads = false;
    fixture.engine.send("DELETE " + DEFINITION);
    fixture.awaitCondition(NAME, "Terminating=True InstanceDeletionPending");
    assertThat(status("GET " + GADGETS + "/one")).isEqualTo(200);
    fixture.leads = true;
    await(() -> status("GET " + DEFINITION) == 404);
  }
}
