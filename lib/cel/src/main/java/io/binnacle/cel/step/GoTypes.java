package io.binnacle.cel.step;

import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelBytes;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelDuration;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelNull;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelTimestamp;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import io.binnacle.cel.value.TypeValue;

/// Returns the names of the Go types that values have in cel-go, since some of its messages show
/// them.
final class GoTypes {
  private GoTypes() {}

  static String of(CelValue value) {
    return switch (value) {
      case CelBool _ -> "types.Bool";
      case CelBytes _ -> "types.Bytes";
      case CelDouble _ -> "types.Double";
      case CelDuration _ -> "types.Duration";
      case CelError _ -> "*types.Err";
      case CelInt _ -> "types.Int";
      case CelList _ -> "[]interface {}";
      case CelMap _ -> "map[string]interface {}";
      case CelNull _ -> "types.Null";
      case CelOptional _ -> "*types.Optional";
      case CelString _ -> "types.String";
      case CelTimestamp _ -> "types.Timestamp";
      case CelUint _ -> "types.Uint";
      case TypeValue _ -> "*types.Type";
      case OpaqueValue<?> _ -> {
        String name = value.typeName();
        yield "cel." + name.substring(name.lastIndexOf('.') + 1);
      }
      default -> value.typeName();
    };
  }
}
