package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.Kinds;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectFilter;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PodsByNodeTest {
  private static final String ON_NODE = "/pods?fieldSelector=spec.nodeName%3D";

  private EngineFixture engine;

  @BeforeEach
  void start() throws Exception {
    engine = new EngineFixture();
    for (String pod : List.of("a/1@n", "a/2@other", "a/3@n", "a/4@", "b/1@n", "b/2@other")) {
      String[] parts = pod.split("[/@]", -1);
      send(
          "POST /api/v1/namespaces/" + parts[0] + "/pods",
          "{'metadata':{'name':'%s'},'spec':{'nodeName':'%s','containers':[{'name':'c','image':'i'}]}}"
              .formatted(parts[1], parts[2]));
    }
  }

  @AfterEach
  void stop() {
    engine.close();
  }

  private void send(String request, String body) {
    assertThat(engine.send(request, body.replace('\'', '"')).code())
        .as(request)
        .isBetween(200, 201);
  }

  private ObjectValue list(String path) {
    return engine.send("GET /api/v1" + path).body();
  }

  private static List<String> keys(ObjectValue list) {
    return list.objects("items").stream()
        .map(
            pod ->
                pod.text("metadata", "namespace").orElse("")
                    + "/"
                    + pod.text("metadata", "name").orElse(""))
        .toList();
  }

  @Test
  void listsFollowBindingsAndDeletionsAndPagesKeepTheirRevision() {
    assertThat(keys(list(ON_NODE + "n"))).containsExactly("a/1", "a/3", "b/1");
    assertThat(keys(list("/namespaces/b" + ON_NODE + "n"))).containsExactly("b/1");
    assertThat(keys(list(ON_NODE))).containsExactly("a/4");
    assertThat(keys(list(ON_NODE + "none"))).isEmpty();
    ObjectValue firstPage = list(ON_NODE + "n&limit=1");
    assertThat(keys(firstPage)).containsExactly("a/1");

    send(
        "POST /api/v1/namespaces/a/pods/4/binding",
        "{'metadata':{'name':'4'},'target':{'name':'n'}}");
    send("DELETE /api/v1/namespaces/a/pods/3", "{'gracePeriodSeconds':0}");

    assertThat(keys(list(ON_NODE + "n"))).containsExactly("a/1", "a/4", "b/1");
    assertThat(keys(list(ON_NODE))).isEmpty();
    String token = firstPage.text("metadata", "continue").orElseThrow();
    assertThat(keys(list(ON_NODE + "n&continue=" + token))).containsExactly("a/3", "b/1");
  }

  @Test
  void aFullPageWithTheLastPodOfTheNodeEndsTheList() {
    assertThat(list(ON_NODE + "n&limit=3").text("metadata", "continue")).isEmpty();
  }

  @Test
  void aStreamingListExaminesOnlyThePodsOfItsNode() {
    List<String> examined = new ArrayList<>();
    ObjectFilter filter =
        new ObjectFilter() {
          @Override
          public boolean test(ObjectVersion pod) {
            return examined.add(pod.key().toString());
          }

          @Override
          public Optional<IndexedField> indexedField() {
            return Optional.of(new IndexedField("spec.nodeName", "other"));
          }
        };

    engine
        .store
        .watch(
            Kinds.of("pods").resource(),
            ObjectStore.ALL_NAMESPACES,
            filter,
            new ObjectStore.WatchStart.Everything(new ListVersion.Latest()),
            Deadline.usual())
        .close();

    assertThat(examined).containsExactly("a/2", "b/2");
  }
}
