package io.binnacle.distribution.server;

import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/// Runs a test once for each of its usual stores. The suites `clients` and `faults` run it in every
/// [Arrangement] instead, or in those whose label matches `-Donly`.
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ArgumentsSource(Arrangements.Provider.class)
public @interface Arrangements {
  String[] usual();

  /// Whether the test needs a store that survives a restart.
  boolean durable() default false;

  /// Whether the test needs a server that is not part of a cluster.
  boolean alone() default false;

  /// Whether those suites also run the test on the [ExternalStores]. It must then start its servers
  /// with [Arrangement#start], and without a configuration file of its own.
  boolean external() default false;

  /// Makes a class or a method run against a follower of three as well as its usual stores.
  @Target({ElementType.TYPE, ElementType.METHOD})
  @Retention(RetentionPolicy.RUNTIME)
  @interface AlsoFollower {}

  /// Provides the arrangements.
  final class Provider extends AnnotationBasedArgumentsProvider<Arrangements> {
    @Override
    protected Stream<? extends Arguments> provideArguments(
        ParameterDeclarations parameters, ExtensionContext context, Arrangements test) {
      return ofThisRun(test, context)
          .filter(arrangement -> arrangement.isDurable() || !test.durable())
          .filter(arrangement -> arrangement.nodes() == 1 || !test.alone())
          .filter(arrangement -> test.external() || !arrangement.isExternal())
          .map(Arguments::of);
    }

    private static Stream<Arrangement> ofThisRun(Arrangements test, ExtensionContext context) {
      TestRun run = TestRun.current();
      if (run.isSuite(Suite.CLIENTS) || run.isSuite(Suite.FAULTS)) {
        return Arrangement.all().stream().filter(arrangement -> run.includes(arrangement.label()));
      }
      Stream<Arrangement> usual = Stream.of(test.usual()).map(Arrangement::alone);
      return context.getElement().orElseThrow().isAnnotationPresent(AlsoFollower.class)
          ? Stream.concat(usual, Stream.of(Arrangement.follower()))
          : usual;
    }
  }
}
