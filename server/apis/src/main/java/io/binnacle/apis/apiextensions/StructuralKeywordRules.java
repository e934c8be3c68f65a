package io.binnacle.apis.apiextensions;

import static io.binnacle.apis.apiextensions.StructuralRules.INT_OR_STRING;
import static io.binnacle.apis.apiextensions.StructuralRules.PRESERVE;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.regex.GoPattern;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.apiextensions.SchemaSite.Role;
import io.binnacle.apis.validation.GoStruct;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// What a structural schema requires of each keyword of a single schema. The order of the rules
/// does not matter, since [StructuralRules] sorts the errors.
final class StructuralKeywordRules {
  private static final String EMBEDDED = "x-kubernetes-embedded-resource";
  private static final String ADDITIONAL = "additionalProperties";

  private static final Predicate<ValidatedField> PRESENT = ValidatedField::isPresent;
  private static final Predicate<ValidatedField> NOT_EMPTY = field -> !field.isEmpty();

  /// Checks one keyword of the schemas that it applies to.
  private record Rule(
      Predicate<SchemaSite> scope, String keyword, Consumer<ValidatedField> check) {}

  /// The rules for schemas outside of `allOf`, `anyOf`, `oneOf` and `not`.
  private static final List<Rule> FOR_STRUCTURE =
      List.of(
          typeRequired(Role.ROOT, "at the root"),
          typeRequired(Role.ITEM, "for specified array items"),
          typeRequired(Role.FIELD, "for specified object fields"),
          new Rule(
              site -> site.schema().field("type").is("array"),
              "items",
              when(PRESENT.negate(), items -> items.reportRequired("must be specified"))),
          new Rule(SchemaSite::isRoot, "type", objectIfGiven("must be object at the root")),
          new Rule(
              SchemaSite::isRoot, ADDITIONAL, forbidden(PRESENT, "must not be used at the root")),
          new Rule(SchemaSite::isRoot, "properties", StructuralKeywordRules::checkRootMetadata),
          new Rule(
              has(EMBEDDED).or(SchemaSite::isRoot),
              "properties",
              typeOf("apiVersion", "string")
                  .andThen(typeOf("kind", "string"))
                  .andThen(typeOf("metadata", "object"))),
          new Rule(has(EMBEDDED), "type", object("must be object if " + EMBEDDED + " is true")),
          new Rule(
              has(EMBEDDED),
              ADDITIONAL,
              forbidden(PRESENT, "must not be used if " + EMBEDDED + " is set")),
          new Rule(
              has(EMBEDDED).and(has(PRESERVE).negate()),
              "properties",
              required("must not be empty if " + EMBEDDED + " is true without " + PRESERVE)),
          notWithIntOrString(PRESERVE),
          notWithIntOrString(EMBEDDED));

  /// The rules for schemas within them.
  private static final List<Rule> FOR_CLAUSES =
      List.of(
          mustBe("empty", "type"),
          mustBe("empty", "title"),
          mustBe("empty", "description"),
          mustBe("empty", "x-kubernetes-list-map-keys"),
          mustBe("empty", "x-kubernetes-validations"),
          mustBe("false", "nullable"),
          mustBe("false", PRESERVE),
          mustBe("false", EMBEDDED),
          mustBe("false", INT_OR_STRING),
          undefined("default", PRESENT),
          undefined("x-kubernetes-list-type", PRESENT),
          undefined("x-kubernetes-map-type", PRESENT),
          undefined(ADDITIONAL, field -> field.isTrue() || SubSchemas.isSchema(field)),
          new Rule(
              _ -> true,
              "properties",
              entry("metadata", forbidden(PRESENT, "must not be specified in a nested context"))));

  private StructuralKeywordRules() {}

  static void check(SchemaSite site) {
    for (Rule rule : site.isClause() ? FOR_CLAUSES : FOR_STRUCTURE) {
      if (rule.scope().test(site)) {
        rule.check().accept(site.schema().field(rule.keyword()));
      }
    }
    ValidatedField pattern = site.schema().field("pattern");
    GoPattern.error(pattern.text())
        .or(
            () ->
                GoPattern.scriptOfSeveralWords(pattern.text())
                    .filter(_ -> VersionChange.ONE_WORD_SCRIPTS.isIn(pattern.features()))
                    .map(
                        script ->
                            "error parsing regexp: invalid character class range: `"
                                + script
                                + "`"))
        .map(error -> "must be a valid regular expression, but isn't: " + error)
        .ifPresent(pattern::reportInvalid);
    site.counterpart()
        .filter(PRESENT.negate())
        .ifPresent(
            missing -> missing.reportRequired("because it is defined in " + site.schema().path()));
  }

  private static void checkRootMetadata(ValidatedField properties) {
    ValidatedField metadata = properties.entry("metadata");
    // Stored schemas are checked without a version. The latest has the keywords of all.
    List<String> keywords =
        GoStruct.SCHEMA.presentFields(metadata.object(), KubernetesRelease.LATEST.version());
    if (!Set.of("name", "generateName").containsAll(metadata.field("properties").keys())
        || !Set.of("Type", "Default", "Properties").containsAll(keywords)) {
      metadata.reportForbidden(
          "must not specify anything other than name and generateName, but metadata is implicitly"
              + " specified");
    }
  }

  private static Rule typeRequired(Role role, String where) {
    Predicate<SchemaSite> isExempt = has(EMBEDDED).or(has(INT_OR_STRING)).or(has(PRESERVE));
    return new Rule(
        site -> site.role() == role && !isExempt.test(site),
        "type",
        required("must not be empty " + where));
  }

  private static Rule notWithIntOrString(String keyword) {
    return new Rule(
        has(INT_OR_STRING).and(has(keyword)),
        keyword,
        flag -> flag.reportInvalid("must be false if " + INT_OR_STRING + " is true"));
  }

  private static Rule mustBe(String zero, String keyword) {
    return new Rule(
        _ -> true, keyword, forbidden(NOT_EMPTY, "must be " + zero + " to be structural"));
  }

  private static Rule undefined(String keyword, Predicate<ValidatedField> isDefined) {
    return new Rule(_ -> true, keyword, forbidden(isDefined, "must be undefined to be structural"));
  }

  private static Predicate<SchemaSite> has(String flag) {
    return site -> site.schema().field(flag).isTrue();
  }

  private static Consumer<ValidatedField> typeOf(String property, String type) {
    return entry(
        property,
        when(
            schema -> schema.isPresent() && !schema.field("type").is(type),
            schema -> schema.field("type").reportInvalidString("must be " + type)));
  }

  private static Consumer<ValidatedField> object(String message) {
    return required(message).andThen(objectIfGiven(message));
  }

  private static Consumer<ValidatedField> objectIfGiven(String message) {
    return when(NOT_EMPTY.and(type -> !type.is("object")), type -> type.reportInvalid(message));
  }

  private static Consumer<ValidatedField> required(String message) {
    return field -> field.requireNonEmpty(message);
  }

  private static Consumer<ValidatedField> forbidden(Predicate<ValidatedField> is, String message) {
    return when(is, field -> field.reportForbidden(message));
  }

  private static Consumer<ValidatedField> entry(String key, Consumer<ValidatedField> check) {
    return map -> check.accept(map.entry(key));
  }

  private static Consumer<ValidatedField> when(
      Predicate<ValidatedField> condition, Consumer<ValidatedField> report) {
    return field -> {
      if (condition.test(field)) {
        report.accept(field);
      }
    };
  }
}
