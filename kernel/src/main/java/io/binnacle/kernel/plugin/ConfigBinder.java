package io.binnacle.kernel.plugin;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.spi.Default;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Converts sections of the configuration to typed records, by the rules in `ExtensionFactory`.
///
/// Errors are [ConfigurationException]s whose messages begin with the full path of the key.
public final class ConfigBinder {
  private static final Pattern WORD_START =
      Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

  /// The JDK creates the components, and parses their annotations, anew for each caller.
  private static final ClassValue<RecordComponent[]> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
          return type.getRecordComponents();
        }
      };

  private ConfigBinder() {}

  /// Converts a section to a record.
  ///
  /// @param type the record
  /// @param section the section as read
  /// @param path the path of the section in the configuration, e.g. `storage.h2`
  /// @throws ConfigurationException when a key is unknown, missing or of the wrong type, or when
  ///   the record's constructor throws an `IllegalArgumentException`
  public static <C extends Record> C bind(Class<C> type, ObjectValue section, String path)
      throws ConfigurationException {
    RecordComponent[] components = COMPONENTS.get(type);
    refuseUnknownKeys(components, section, path);
    Object[] arguments = new Object[components.length];
    Class<?>[] types = new Class<?>[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      arguments[i] = componentValue(components[i], section, path);
    }
    return construct(type, types, arguments, path);
  }

  /// Returns the configuration key of a record component: `sync-interval` for `syncInterval`.
  public static String keyOf(RecordComponent component) {
    return WORD_START.matcher(component.getName()).replaceAll("-").toLowerCase(Locale.ROOT);
  }

  private static Object componentValue(RecordComponent component, ObjectValue section, String path)
      throws ConfigurationException {
    String key = keyOf(component);
    String keyPath = path.isEmpty() ? key : path + "." + key;
    Optional<Value> configured = section.get(key).filter(value -> value != NullValue.NULL);
    if (configured.isPresent()) {
      return convert(component.getGenericType(), configured.get(), keyPath);
    }
    Default defaultValue = component.getAnnotation(Default.class);
    if (defaultValue != null) {
      return convert(
          component.getGenericType(),
          ConfigValues.parseDefault(component.getType(), defaultValue.value()),
          keyPath);
    }
    if (component.getType() == Optional.class) {
      return Optional.empty();
    }
    if (component.getType() == List.class) {
      return List.of();
    }
    if (component.getType() == Map.class) {
      return Map.of();
    }
    throw new ConfigurationException(keyPath, "is required");
  }

  private static Object convert(Type type, Value value, String path) throws ConfigurationException {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      Type raw = generic.getRawType();
      if (raw == Optional.class) {
        return Optional.of(convert(arguments[0], value, path));
      }
      if (raw == List.class) {
        return convertList(arguments[0], value, path);
      }
      if (raw == Map.class && arguments[0] == String.class) {
        return convertMap(arguments[1], value, path);
      }
    }
    if (type instanceof Class<?> plain) {
      if (plain == ObjectValue.class) {
        return ConfigValues.object(value, path);
      }
      if (plain.isRecord()) {
        return bind(plain.asSubclass(Record.class), ConfigValues.object(value, path), path);
      }
      return ConfigValues.scalar(plain, value, path);
    }
    throw new IllegalArgumentException(path + ": configuration cannot be of type " + type);
  }

  private static List<Object> convertList(Type type, Value value, String path)
      throws ConfigurationException {
    List<Object> items = new ArrayList<>();
    List<Value> configured = ConfigValues.items(value, path);
    for (int i = 0; i < configured.size(); i++) {
      items.add(convert(type, configured.get(i), path + "[" + i + "]"));
    }
    return List.copyOf(items);
  }

  private static Map<String, Object> convertMap(Type type, Value value, String path)
      throws ConfigurationException {
    ObjectValue configured = ConfigValues.object(value, path);
    Map<String, Object> members = new LinkedHashMap<>();
    for (int i = 0; i < configured.size(); i++) {
      String name = configured.nameAt(i);
      members.put(name, convert(type, configured.valueAt(i), path + "." + name));
    }
    return Collections.unmodifiableMap(members);
  }

  static void refuseUnknownKeys(RecordComponent[] components, ObjectValue section, String path)
      throws ConfigurationException {
    List<String> knownKeys = new ArrayList<>();
    for (RecordComponent component : components) {
      knownKeys.add(keyOf(component));
    }
    for (String name : section.names()) {
      if (!knownKeys.contains(name)) {
        throw new ConfigurationException(
            path.isEmpty() ? name : path + "." + name,
            "unknown key" + Suggestion.of(name, knownKeys));
      }
    }
  }

  private static <C extends Record> C construct(
      Class<C> type, Class<?>[] types, Object[] arguments, String path)
      throws ConfigurationException {
    try {
      Constructor<C> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      return constructor.newInstance(arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException refusal) {
        throw new ConfigurationException(path, String.valueOf(refusal.getMessage()));
      }
      throw new IllegalStateException(path + ": " + type.getName() + " threw", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(path + ": " + type.getName() + " cannot be created", e);
    }
  }
}
