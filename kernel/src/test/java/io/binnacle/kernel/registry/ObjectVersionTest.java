package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.resource.StorageTraits;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.memory.ParsedObjectCache;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectVersionTest {
  private static final byte[] NOTHING = {};
  private static final long LIMIT = 10_000;

  private final WatchTimer timer = new WatchTimer(ServerTime.system());
  private final DerivedFormsCache formsCache = new DerivedFormsCache(timer, LIMIT);

  @AfterEach
  void stop() {
    timer.close();
  }

  private ObjectVersion load(String json, long revision) {
    return ObjectVersion.load(
        new ObjectKey("ns", "a"),
        revision,
        Bytes.utf8(json),
        ParsedObjectCache.NONE,
        new VersionContext(
            StorageTraits.indexedBy("spec.owner", "status.state"),
            formsCache,
            StorageConversion.none()));
  }

  private static ObjectValue read(byte[] json) {
    return JsonReader.readStored(json);
  }

  /// Objects that another server has stored may begin in another way.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"kind\":\"A\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"a\"},\"data\":{\"ü\":1}}",
        "{\"kind\":\"A\",\"apiVersion\":\"v1\",\"metadata\":{},\"data\":{}}",
        "{\"kind\":\"A\",\"apiVersion\":\"v1\",\"spec\":{},\"metadata\":{\"name\":\"a\"}}",
        "{\"apiVersion\":\"v1\",\"kind\":\"A\",\"metadata\":{\"name\":\"a\"}}",
      })
  void jsonAndListItemsHaveTheRevision(String json) throws Exception {
    for (long revision : new long[] {7, 10, 12_345_678_901L}) {
      ObjectVersion object = load(json, revision);
      ObjectValue expected = object.value();
      assertThat(expected.text("metadata", "resourceVersion")).hasValue(Long.toString(revision));
      assertThat(read(object.json(NOTHING, NOTHING))).isEqualTo(expected);
      assertThat(
              new String(object.json(new byte[] {'<'}, new byte[] {'>'}), StandardCharsets.UTF_8))
          .startsWith("<{")
          .endsWith("}>");

      ByteArrayOutputStream item = new ByteArrayOutputStream();
      ObjectVersion.writeListItems(List.of(object), item);
      assertThat(item.size()).isEqualTo((int) object.listItemLength());
      boolean beginsWithType = json.startsWith("{\"kind\"");
      assertThat(read(item.toByteArray()))
          .isEqualTo(beginsWithType ? expected.without("kind").without("apiVersion") : expected);
    }
  }

  @Test
  void aReplacedVersionKeepsItsValueOnlyUntilManyMoreAreReplaced() {
    ObjectVersion first = load("{}", 1);
    assertThat(first.value()).isEqualTo(first.value());

    first.replaced();
    assertThat(first.valueIfParsed()).isPresent();

    for (int i = 0; i < DerivedFormsCache.REPLACED_KEPT; i++) {
      load("{}", 2 + i).replaced();
    }
    assertThat(first.valueIfParsed()).isEmpty();
  }

  private record FieldObserver(Set<String> observedFields, boolean readsOtherFields)
      implements ObjectReader.Observer {
    @Override
    public void changed(ObjectKey key, ObjectValue object) {}

    @Override
    public void removed(ObjectKey key) {}
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObserverGetsOtherFieldsOnlyIfItReadsThem(boolean readsOtherFields) {
    ObjectVersion object = load("{\"metadata\":{},\"spec\":{\"a\":1,\"b\":2},\"status\":{}}", 7);
    var observer = new FieldObserver(Set.of("spec", "spec.a", "metadata.uid"), readsOtherFields);

    ObjectValue observed = object.valueFor(ObservedFields.of(observer));

    assertThat(observed)
        .isEqualTo(readsOtherFields ? object.value() : object.value().without("status"));
  }

  @Test
  void readsOnlyDeclaredFieldsWithoutParsing() {
    ObjectVersion object =
        load("{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"owner\":\"n\"}}", 1);
    assertThat(object.labels().text("a")).hasValue("b");
    assertThat(object.selectorField("metadata.namespace")).hasValue("ns");
    assertThat(object.selectorField("spec.owner")).hasValue("n");
    assertThat(object.selectorField("status.state")).hasValue("");
    assertThat(object.selectorField("spec.nodeName")).isEmpty();
    assertThat(load("{\"spec\":{\"owner\":5}}", 1).selectorField("spec.owner")).isEmpty();
    assertThat(formsCache.bytes()).isZero();
  }

  @Test
  void objectsWithEqualLabelsShareThem() {
    String json = "{\"metadata\":{\"labels\":{\"app\":\"web\",\"tier\":\"front\"}}}";
    // The parser shares a subtree once it has recurred.
    load(json, 1);
    assertThat(load(json, 2).labels()).isSameAs(load(json, 3).labels());
    assertThat(load(json.replace("web", "db"), 3).labels().text("app")).hasValue("db");
  }

  /// Serves the objects of version `v1` as `v2`.
  private record CountingConversion(AtomicInteger calls) implements StorageConversion {
    @Override
    public ObjectValue toStorage(ObjectValue served) {
      return served.with("apiVersion", Value.of("v1"));
    }

    @Override
    public ObjectValue toServed(ObjectValue stored) {
      calls.incrementAndGet();
      return stored.with("apiVersion", Value.of("v2"));
    }
  }

  @Test
  void anObjectThatIsConvertedOnReadSharesItsJsonAndIsNeverServedAsStored() {
    ObjectVersion stored =
        load("{\"kind\":\"A\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"a\"}}", 7);
    AtomicInteger calls = new AtomicInteger();

    ObjectVersion served =
        stored.toServedOnRead(
            new VersionContext(
                StorageTraits.shortLived(), formsCache, new CountingConversion(calls)));

    assertThat(calls).hasValue(0);
    assertThat(served.stored()).isSameAs(stored.stored());
    ObjectValue expected = stored.value().with("apiVersion", Value.of("v2"));
    assertThat(read(served.encoded("json", JsonWriter::write))).isEqualTo(expected);
    assertThat(read(served.json(NOTHING, NOTHING))).isEqualTo(expected);
    assertThat(served.value()).isEqualTo(expected);
    assertThat(read(served.atRevision(8).json(NOTHING, NOTHING)))
        .isEqualTo(expected.withAt(Value.of("8"), "metadata", "resourceVersion"));
  }

  @Test
  void theLastStateOfAnObjectThatIsConvertedOnReadIsInTheServedVersion() throws Exception {
    StorageTraits traits = StorageTraits.shortLived();
    AtomicInteger calls = new AtomicInteger();
    ObjectVersion served =
        load("{\"kind\":\"A\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"a\"}}", 7)
            .toServedOnRead(new VersionContext(traits, formsCache, new CountingConversion(calls)));
    ObjectValue last = served.value();
    Polling.eventually(() -> served.value().equals(last) && served.valueIfParsed().isPresent());

    ObjectVersion deleted =
        served.deleted(8, last, new VersionContext(traits, formsCache, StorageConversion.none()));
    formsCache.drop(deleted.forms());
    calls.set(0);

    ObjectValue expected = last.withAt(Value.of("8"), "metadata", "resourceVersion");
    assertThat(read(deleted.json(NOTHING, NOTHING))).isEqualTo(expected);
    assertThat(deleted.value()).isEqualTo(expected);
    assertThat(calls).as("conversions of a converted object").hasValue(0);
  }

  @Test
  void aValueIsCachedOnlyWhenItIsReadAgain() throws Exception {
    ObjectVersion object = load("{\"data\":{\"a\":\"b\"}}", 1);

    ObjectValue first = object.value();
    assertThat(formsCache.bytes()).isZero();

    Polling.eventually(() -> object.value().equals(first) && formsCache.bytes() > 0);
  }

  @Test
  void theMemoryOfValuesAndEncodingsIsLimited() {
    ObjectVersion hot = load("{\"data\":{\"a\":\"hot\"}}", 1);
    AtomicInteger encoded = new AtomicInteger();
    for (int i = 0; i < 1_000; i++) {
      ObjectVersion other = load("{\"data\":{\"a\":\"" + "x".repeat(100) + "\"}}", i);
      other.value();
      assertThat(other.value().text("data", "a")).hasValue("x".repeat(100));
      assertThat(formsCache.bytes()).isLessThanOrEqualTo(LIMIT);
      assertThat(hot.encoded("bytes", _ -> new byte[] {(byte) encoded.incrementAndGet()}))
          .containsExactly(1);
    }
    formsCache.drop(hot.forms());
    assertThat(hot.encoded("bytes", _ -> new byte[] {(byte) encoded.incrementAndGet()}))
        .containsExactly(2);
  }
}
