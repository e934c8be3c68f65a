package io.binnacle.servertests.amplification;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Grows a header or a query parameter of a request in `requests.yaml`.
///
/// @param section `headers` or `query`
/// @param item what is appended to the value again and again, with `#` for a distinct name; or
///   [#REPEATED] or [#NAMES]
record ParameterProbe(ObjectValue request, String section, String parameter, String item)
    implements Probe {
  /// The parameter occurs many times.
  private static final String REPEATED = "repeated";

  /// There are many parameters whose names start with this one's.
  private static final String NAMES = "names";

  private static final List<String> ITEMS =
      List.of(
          REPEATED, NAMES, "a", "1", " ", "\t", "/a", ".a", ",a", ";a=1", ",#", " #", ",#=1",
          ";#=1", ",#/#", ",#!=#");

  /// These items cost much less than those of an object, so it takes more to show their cost.
  private static final int ITEMS_PER_SIZE = 3;

  static List<Probe> all() {
    List<Probe> probes = new ArrayList<>();
    for (ObjectValue request : Examples.read("requests.yaml").objects("requests")) {
      for (String section : List.of("headers", "query")) {
        for (String parameter : parameters(request, section).keySet()) {
          ITEMS.forEach(item -> probes.add(new ParameterProbe(request, section, parameter, item)));
        }
      }
    }
    return probes;
  }

  private static Map<String, List<String>> parameters(ObjectValue request, String section) {
    Map<String, List<String>> byName = new LinkedHashMap<>();
    for (String name : request.object(section).orElse(ObjectValue.empty()).names()) {
      byName.put(name, List.of(request.text(section, name).orElseThrow()));
    }
    return byName;
  }

  @Override
  public String name() {
    return section
        + "/"
        + request.text("name").orElseThrow()
        + "/"
        + parameter
        + ":"
        + item.replace("\t", "tab");
  }

  @Override
  public Optional<IntFunction<Scenario>> prepare(SweptCluster cluster) {
    return Optional.of(this::scenario);
  }

  @Override
  public boolean growsText() {
    return true;
  }

  private Scenario scenario(int size) {
    Map<String, List<String>> headers = parameters(request, "headers");
    Map<String, List<String>> query = parameters(request, "query");
    Map<String, List<String>> grown = grown(size);
    (section.equals("headers") ? headers : query).putAll(grown);
    byte[] body = request.get("body").map(JsonWriter::write).orElse(new byte[0]);
    RawRequest raw =
        new RawRequest(
            request.text("method").orElse("GET"),
            request.text("path").orElseThrow(),
            new Query(query),
            new Headers(headers),
            () -> body,
            InetAddress.getLoopbackAddress(),
            List.of());
    return new Scenario(List.of(raw), grown.toString().length(), Optional.empty());
  }

  private Map<String, List<String>> grown(int size) {
    String value = request.text(section, parameter).orElseThrow();
    Stream<String> names = IntStream.range(0, size * ITEMS_PER_SIZE).mapToObj(DistinctValues::name);
    return switch (item) {
      case REPEATED -> Map.of(parameter, names.map(name -> value + name).toList());
      case NAMES -> names.collect(Collectors.toMap(name -> parameter + name, _ -> List.of(value)));
      default -> {
        String items =
            item.contains("#")
                ? names.map(name -> item.replace("#", name)).collect(Collectors.joining())
                : item.repeat(size * Growth.CHARACTERS_PER_ITEM / item.length());
        yield Map.of(parameter, List.of(value + items));
      }
    };
  }
}
