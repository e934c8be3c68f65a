package io.binnacle.servertests.fuzz;

import static io.binnacle.servertests.fuzz.Internals.call;
import static io.binnacle.servertests.fuzz.Parser.same;
import static io.binnacle.servertests.fuzz.Parser.surely;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.apply.FieldSet;
import io.binnacle.apimachinery.apply.FieldsV1;
import io.binnacle.apimachinery.codec.CborReader;
import io.binnacle.apimachinery.codec.JacksonReader;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.apimachinery.codec.ProtobufMessage;
import io.binnacle.apimachinery.codec.ProtobufReader;
import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.patch.JsonPatch;
import io.binnacle.apimachinery.patch.MergePatch;
import io.binnacle.apimachinery.patch.StrategicMergePatch;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.Environment;
import io.binnacle.cel.Program;
import io.binnacle.cel.ScalarTypes;
import io.binnacle.cel.SchemaTypes;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.JsonValues;
import io.binnacle.cel.value.ValueSchema;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.Manifest;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The parsers of objects, of patches and of expressions.
final class DocumentParsers {

  /// Deeper values are handled on a thread with a large stack, once they have been read.
  private static final int USUAL_DEPTH = 200;

  private static final PartialJsonReader WITHOUT_SPEC = PartialJsonReader.without("spec");
  private static final int REPETITIONS = 5;
  private static final long CEL_COST = 100_000;

  private DocumentParsers() {}

  static List<Parser> all() throws Exception {
    ObjectValue pod = object("pod");
    StructSchema schema = schema("", "Pod");
    Function<Choices, Value> changed = choices -> new Mutations(choices).of(pod, schema);
    return List.of(
        Parser.ofBytes("json", Parser.seeds("json"), DocumentParsers::json),
        Parser.ofBytes("yaml", yamlSeeds(), DocumentParsers::yaml),
        Parser.ofBytes("cbor", hexadecimal("cbor"), CborReader::read),
        protobuf("pod", schema),
        protobuf("definition", schema("apiextensions.k8s.io", "CustomResourceDefinition")),
        stored(pod),
        Parser.ofBytes(
            "protobuf-message",
            hexadecimal("protobuf-message"),
            input -> ProtobufMessage.read(input).map(4)),
        Parser.ofDocument("json-patch", input -> JsonPatch.of(JsonReader.read(input)).apply(pod)),
        Parser.ofDocument("merge-patch", input -> MergePatch.apply(pod, JsonReader.read(input)))
            .orFrom(changed.andThen(JsonWriter::write)),
        Parser.ofDocument(
            "strategic-merge-patch",
            input ->
                StrategicMergePatch.apply(
                    pod, StrategicMergePatch.parse(JsonReader.read(input)), schema)),
        Parser.ofDocument("fields-v1", DocumentParsers::fields),
        Parser.ofDocument("managed-fields", DocumentParsers::managedFields),
        Parser.ofText("json-path", path -> jsonPath(path, pod)),
        Parser.ofText("manifests", DocumentParsers::manifests),
        cel());
  }

  private static ObjectValue object(String name) throws MalformedException {
    return (ObjectValue) YamlReader.parse(Parser.seeds(name).getFirst()).value();
  }

  private static StructSchema schema(String group, String kind) {
    return BuiltInApis.catalog()
        .ofKind(new GroupVersionKind(group, "v1", kind))
        .orElseThrow()
        .schema();
  }

  private static List<byte[]> hexadecimal(String name) {
    return Parser.seeds(name).stream()
        .map(seed -> HexFormat.of().parseHex(new String(seed, UTF_8).replace(" ", "")))
        .toList();
  }

  private static boolean isShallow(Value value) throws Throwable {
    return call("apimachinery.codec.JsonReader.isDeeper", value, USUAL_DEPTH).equals(false);
  }

  /// Our parser agrees with Jackson, and all readers read what was written.
  private static Object json(byte[] input) throws Throwable {
    Optional<Value> expected = JacksonReader.read(input);
    Optional<?> error = (Optional<?>) call("apimachinery.codec.JsonSyntaxChecker.error", input);
    if (expected.isEmpty()) {
      if (error.isPresent()) {
        assertThatThrownBy(() -> parseStored(input)).isInstanceOf(MalformedException.class);
      }
      JsonReader.read(input);
      throw new AssertionError("Jackson rejects it");
    }
    Value value = (Value) surely(() -> JsonReader.read(input));
    same(Optional.empty(), () -> error);
    JsonReader.strictErrors(input, List.of("spec"));
    if (isShallow(value)) {
      byte[] written = JsonWriter.write(expected.get());
      // Repetition fills the cache of subtrees, and makes objects keep their JSON.
      for (int i = 0; i < REPETITIONS; i++) {
        same(written, () -> JsonWriter.write(value));
        same(written, () -> JsonWriter.write(parseStored(input)));
      }
      Value stored = (Value) surely(() -> JsonReader.read(written));
      same(stored, () -> JsonReader.read(JsonWriter.pretty(stored)));
      if (stored instanceof ObjectValue object) {
        same(object.without("spec"), () -> WITHOUT_SPEC.read(written));
      }
    }
    return value;
  }

  private static Value parseStored(byte[] input) throws Throwable {
    return (Value) call("apimachinery.codec.JsonTreeParser.parseStored", input);
  }

  private static List<byte[]> yamlSeeds() throws IOException, MalformedException {
    List<byte[]> seeds = new ArrayList<>(Parser.seeds("yaml"));
    for (String line :
        Files.readAllLines(
            Checkout.resolve(
                "lib/apimachinery/src/test/resources/io/binnacle/apimachinery/codec/go-yaml.jsonl"))) {
      ObjectValue row = (ObjectValue) JsonReader.read(line.getBytes(UTF_8));
      row.text("text").ifPresent(text -> seeds.add(text.getBytes(UTF_8)));
    }
    return seeds;
  }

  private static Object yaml(byte[] input) throws Throwable {
    Value value = YamlReader.parse(input).value();
    if (isShallow(value)) {
      Value object = ObjectValue.builder().put("a", value).build();
      Value stored = (Value) surely(() -> JsonReader.read(JsonWriter.write(object)));
      // Go too writes the key `<<` without quotes, and reads that as a merge.
      if (!YamlWriter.text(stored).contains("<<:")) {
        same(stored, () -> JsonReader.read(JsonWriter.write(written(stored))));
      }
    }
    return value;
  }

  private static Value written(Value value) throws MalformedException {
    return YamlReader.parseFile(YamlWriter.write(value)).value();
  }

  private static Parser protobuf(String seed, StructSchema schema) throws MalformedException {
    ObjectValue object = object(seed);
    return Parser.ofBytes(
            "protobuf-" + seed,
            List.of(enveloped(object, schema)),
            input -> ProtobufReader.read(input, schema))
        .orFrom(
            choices -> new Messages(choices).of(new Mutations(choices).of(object, schema), schema));
  }

  /// What `import` reads from etcd: decoded by the schema, and with its defaults.
  private static Parser stored(ObjectValue pod) {
    ServedResource pods =
        BuiltInApis.catalog().findServed(new GroupVersionResource("", "v1", "pods")).orElseThrow();
    StructSchema schema = pods.definition().schema();
    return Parser.ofBytes(
            "imported-object",
            List.of(enveloped(pod, schema), JsonWriter.write(pod)),
            input ->
                call(
                    "cluster.migration.UpstreamDecoder.builtIn",
                    Bytes.wrap(input),
                    pods,
                    BuiltInApis.catalog()))
        .orFrom(choices -> JsonWriter.write(new Mutations(choices).of(pod, schema)));
  }

  private static byte[] enveloped(ObjectValue object, StructSchema schema) {
    byte[] message = ProtobufWriter.message(object, schema);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(
        ProtobufWriter.envelopeHead("v1", object.text("kind").orElse(""), message.length));
    all.writeBytes(message);
    all.writeBytes(ProtobufWriter.envelopeTail());
    return all.toByteArray();
  }

  private static Object fields(byte[] input) throws Throwable {
    if (!(JsonReader.read(input) instanceof ObjectValue tree && isShallow(tree))) {
      return false;
    }
    FieldSet set = FieldsV1.decode(tree);
    return same(set, () -> FieldsV1.decode(FieldsV1.encode(set)));
  }

  private static Object managedFields(byte[] input) throws Throwable {
    if (!(JsonReader.read(input) instanceof ListValue entries && isShallow(entries))) {
      return false;
    }
    Object fields = call("apimachinery.apply.ManagedFields.decode", entries.items());
    return call("apimachinery.apply.ManagedFields.encode", fields);
  }

  private static Object jsonPath(String text, ObjectValue object) throws Throwable {
    Object path = call("structural.JsonPath.parse", text);
    return call("structural.JsonPath.find", path, object);
  }

  private static Object manifests(String text) throws Throwable {
    try {
      return call("embeddedserver.ManifestDocuments.read", List.of(new Manifest("f", text)));
    } catch (ControlPlaneException refusal) {
      return false;
    }
  }

  /// The grammar is a library's. Ours are the words of errors, the checks, the estimate of the
  /// cost, the evaluation, and the functions that parse text.
  private static Parser cel() throws IOException, MalformedException {
    ObjectValue data =
        (ObjectValue)
            YamlReader.parse(
                    Files.readAllBytes(
                        Checkout.resolve(
                            "lib/cel/src/test/resources/io/binnacle/cel/expressions.yaml")))
                .value();
    ObjectValue schema = data.object("schema").orElseThrow();
    DeclaredType type =
        SchemaTypes.of(KubernetesRelease.DEFAULT.version(), schema, true)
            .orElseThrow()
            .withTypeNames("selfType0");
    Environment environment =
        Environment.of(
            KubernetesRelease.DEFAULT.version(),
            Map.of("self", type, "oldSelf", type, "any", ScalarTypes.DYN),
            Environment.Extra.NONE);
    CelValue self =
        ValueSchema.of(KubernetesRelease.DEFAULT.version(), schema, true)
            .toCelValue(data.get("self").orElseThrow());
    CelValue any = JsonValues.of(data.get("any").orElseThrow());
    List<byte[]> seeds =
        Files.readAllLines(
                Checkout.resolve("lib/cel/src/test/resources/io/binnacle/cel/expressions.txt"))
            .stream()
            .filter(line -> line.matches("[^ #].*"))
            .map(line -> line.getBytes(UTF_8))
            .toList();
    return Parser.ofBytes(
        "cel",
        seeds,
        input -> {
          if (!(environment.compile(new String(input, UTF_8))
              instanceof Compilation.Compiled(Program program))) {
            return false;
          }
          program.validationRuleCost();
          return program.instantiate() instanceof Program.Instantiation.Ready ready
              ? ready
                  .evaluator()
                  .evaluate(name -> Optional.of(name.equals("any") ? any : self), CEL_COST)
              : false;
        });
  }
}
