import io.swagger.annotations.ApiModelProperty;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The descriptions in one model class of the Java client.
class ApiModel {
  private final Map<String, String> descriptions = new HashMap<>();
  private final String description;

  private ApiModel(Class<?> model) {
    for (Method method : model.getMethods()) {
      ApiModelProperty property = method.getAnnotation(ApiModelProperty.class);
      if (property != null && method.getName().startsWith("get")) {
        descriptions.put(bare(method.getName().substring(3)), property.value());
      }
    }
    var type = model.getAnnotation(io.swagger.annotations.ApiModel.class);
    description = type == null ? "" : type.description();
  }

  /// Finds the model of a type. A name that several groups have starts with the group.
  static Optional<ApiModel> find(TypeName type) {
    for (String prefix : List.of(type.group() + type.version(), type.version())) {
      try {
        return Optional.of(
            new ApiModel(
                Class.forName(
                    "io.kubernetes.client.openapi.models." + prefix + type.name(),
                    /* initialize= */ false,
                    ApiModel.class.getClassLoader())));
      } catch (ClassNotFoundException tryTheNext) {
        continue;
      }
    }
    return Optional.empty();
  }

  /// Names are compared without case and punctuation: `uID` is `uid`, `xKubernetesListType` is
  /// `x-kubernetes-list-type`.
  static String bare(String name) {
    return name.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
  }

  String description() {
    return description;
  }

  String description(String jsonName) {
    return descriptions.getOrDefault(bare(jsonName), "");
  }
}
