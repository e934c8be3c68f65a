package io.binnacle.cel.value;

import io.binnacle.apimachinery.schema.Base64Text;
import io.binnacle.apimachinery.schema.GoTime;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.StrfmtDuration;
import io.binnacle.spi.value.Bytes;
import java.time.Instant;

/// Parses strings whose schema has a `format` that gives them another type in CEL, such as
/// `date-time`, as kube-openapi's `strfmt` does. Pure.
final class FormattedStringParser {
  private FormattedStringParser() {}

  static CelValue parse(ValueSchema.Kind kind, String text) {
    try {
      return switch (kind) {
        case BYTES -> new CelBytes(Bytes.wrap(Base64Text.urlBytes(text)));
        case DATE -> timestamp(GoTime.parse(text, GoTime.Layout.DATE));
        case DATE_TIME -> dateTime(text);
        default -> new CelDuration(StrfmtDuration.parse(text).toNanos());
      };
    } catch (IllTypedException malformed) {
      return new CelError(
          switch (kind) {
                case BYTES -> "Invalid byte formatted string ";
                case DATE -> "Invalid date formatted string ";
                case DATE_TIME -> "Invalid date-time formatted string ";
                default -> "Invalid duration ";
              }
              + text
              + ": "
              + malformed.getMessage());
    }
  }

  static CelTimestamp timestamp(GoTime.Moment moment) {
    Instant time = moment.time();
    return new CelTimestamp(time.getEpochSecond(), time.getNano(), moment.offset());
  }

  private static CelValue dateTime(String text) throws IllTypedException {
    if (text.isEmpty()) {
      return new CelTimestamp(0, 0, 0);
    }
    try {
      return timestamp(GoTime.parse(text, GoTime.Layout.SECONDS));
    } catch (IllTypedException _) {
      return timestamp(GoTime.parse(text, GoTime.Layout.WITHOUT_OFFSET));
    }
  }
}
