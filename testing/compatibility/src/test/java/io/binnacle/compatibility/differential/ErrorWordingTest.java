package io.binnacle.compatibility.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import org.junit.jupiter.api.Test;

class ErrorWordingTest {
  private static final JsonElement AUDIT_EVENT =
      Json.parse(
          """
          {requestObject: {status: {message: kept}},
           responseStatus: {status: Failure, code: 422, reason: Invalid, message: a, details: {causes: [
             {reason: FieldValueInvalid, field: spec.a, message: b},
             {reason: FieldValueInvalid, field: spec.a, message: c},
             {reason: FieldValueRequired, field: spec.a, message: d}]}}}
          """);

  @Test
  void olderVersionsAreComparedInEverythingButTheMessagesOfFailures() {
    ErrorWording wording = ErrorWording.of(Json.parse("{minor: '35'}"));

    assertThat(wording.comparedPartOf(AUDIT_EVENT))
        .isEqualTo(
            Json.parse(
                """
                {requestObject: {status: {message: kept}},
                 responseStatus: {status: Failure, code: 422, reason: Invalid, details: {causes: [
                   {reason: FieldValueInvalid, field: spec.a},
                   {reason: FieldValueRequired, field: spec.a}]}}}
                """));
  }

  @Test
  void newerVersionsAreComparedInFull() {
    ErrorWording wording = ErrorWording.of(Json.parse("{minor: '36'}"));

    assertThat(wording.comparedPartOf(AUDIT_EVENT)).isEqualTo(AUDIT_EVENT);
  }
}
