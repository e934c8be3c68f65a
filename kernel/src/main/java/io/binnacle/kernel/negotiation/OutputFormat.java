package io.binnacle.kernel.negotiation;

import io.binnacle.spi.model.GroupVersionKind;
import java.util.Optional;

/// The format of a response.
///
/// @param encoding the encoding
/// @param shape whether objects are converted to a Table or PartialObjectMetadata
/// @param pretty whether JSON is indented
public record OutputFormat(Encoding encoding, Shape shape, boolean pretty) {

  public enum Encoding {
    JSON("application/json"),
    YAML("application/yaml"),
    PROTOBUF("application/vnd.kubernetes.protobuf");

    private final String mediaType;

    Encoding(String mediaType) {
      this.mediaType = mediaType;
    }

    /// Whether the encoding supports the shape: Tables cannot be protobuf.
    boolean supports(Shape shape) {
      return this != PROTOBUF || !shape.isTable();
    }

    public String mediaType() {
      return mediaType;
    }
  }

  private static final String META = "meta.k8s.io";

  /// The conversions that `as=` in `Accept` asks for.
  public enum Shape {
    /// The objects themselves.
    OBJECT,
    /// A Table. Its versions `v1` and `v1beta1` differ only in `apiVersion`.
    TABLE_V1,
    TABLE_V1BETA1,
    /// Only the metadata of an object.
    METADATA_V1,
    METADATA_V1BETA1,
    /// Only the metadata of each object of a list.
    METADATA_LIST_V1,
    METADATA_LIST_V1BETA1;

    /// The shape that `as`, `v` and `g` name; empty when there is none.
    static Optional<Shape> parse(String as, String version, String group) {
      boolean beta = version.equals("v1beta1");
      if (!group.equals(META) || !(beta || version.equals("v1"))) {
        return Optional.empty();
      }
      return switch (as) {
        case "Table" -> Optional.of(beta ? TABLE_V1BETA1 : TABLE_V1);
        case "PartialObjectMetadata" -> Optional.of(beta ? METADATA_V1BETA1 : METADATA_V1);
        case "PartialObjectMetadataList" ->
            Optional.of(beta ? METADATA_LIST_V1BETA1 : METADATA_LIST_V1);
        default -> Optional.empty();
      };
    }

    public boolean isTable() {
      return this == TABLE_V1 || this == TABLE_V1BETA1;
    }

    /// The kind of an object of which only the metadata is shown: `PartialObjectMetadata`.
    public GroupVersionKind metadataKind() {
      return new GroupVersionKind(META, version(), "PartialObjectMetadata");
    }

    /// The `apiVersion` of a Table or PartialObjectMetadata, e.g. `meta.k8s.io/v1`.
    public String metaVersion() {
      return META + "/" + version();
    }

    private String version() {
      return switch (this) {
        case TABLE_V1BETA1, METADATA_V1BETA1, METADATA_LIST_V1BETA1 -> "v1beta1";
        case OBJECT, TABLE_V1, METADATA_V1, METADATA_LIST_V1 -> "v1";
      };
    }
  }

  /// Whether stored JSON can be sent unchanged.
  public boolean isPlainJson() {
    return isCompactJson() && shape == Shape.OBJECT;
  }

  public boolean isCompactJson() {
    return encoding == Encoding.JSON && !pretty;
  }
}
