<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.akkad</groupId>
  <artifactId>akkad</artifactId>
  <!-- The one place that names the version; deploy/version derives that of a build from it. -->
  <version>0.4.0-SNAPSHOT</version>
  <packaging>jar</packaging>

  <name>akkad</name>
  <description>etcd v3 as a typed actor system: Raft, MVCC, leases and watches on Akka, stored in LevelDB.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- One fixed moment in every archive entry, so that the same sources give the same jar. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Not beyond 2.8.5: it is the newest 2.8 release whose licence has turned into Apache 2.0 (see NOTICE). -->
    <akka.version>2.8.5</akka.version>
    <!-- Replaces the copy within Akka; see AkkaProtobuf. Later releases reject Akka's generated code, or warn of it. -->
    <akka-protobuf.version>3.25.5</akka-protobuf.version>
    <scala.binary.version>2.13</scala.binary.version>
    <scala.version>2.13.18</scala.version>
    <!-- Only jetcd uses it, in the tests. It is not shipped. -->
    <vertx.version>5.2.5</vertx.version>
    <netty.version>4.2.22.Final</netty.version>
    <tcnative.version>2.0.87.Final</tcnative.version>
    <grpc.version>1.86.0</grpc.version>
    <jetcd.version>0.8.7</jetcd.version>
    <protobuf.version>4.37.1</protobuf.version>
    <protoc.version>4.37.1</protoc.version>
    <google-common-protos.version>2.85.0</google-common-protos.version>
    <jackson.version>2.23.1</jackson.version>
    <leveldbjni.version>1.8</leveldbjni.version>
    <leveldb.version>0.12</leveldb.version>
    <bcrypt.version>0.10.2</bcrypt.version>
    <nimbus-jose-jwt.version>10.11.1</nimbus-jose-jwt.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <jagged.version>1.0.0</jagged.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <conscrypt.version>2.10.0</conscrypt.version>
    <aws.version>2.61.10</aws.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <asm.version>9.11.1</asm.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <prometheus.version>1.10.0</prometheus.version>
    <jspecify.version>1.0.1</jspecify.version>

    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <jacoco.version>0.8.16</jacoco.version>

    <skipITs>false</skipITs>
    <!-- The quick unit tests, and the default tier's integration tests. bin/check sets others; see Tier and Group. -->
    <akkad.tier>check</akkad.tier>
    <akkad.tags>check | !(faults | packaging | judges)</akkad.tags>
    <akkad.unit.tags>!(slow | faults | packaging | judges)</akkad.unit.tags>
    <akkad.forks>2</akkad.forks>
    <akkad.reports>${project.build.directory}/test-reports/any</akkad.reports>
    <!-- Most unit tests end before the optimizing compiler or a concurrent collector pays off. -->
    <akkad.test.jvm>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=192m -XX:+UseSerialGC</akkad.test.jvm>
    <!-- For integration tests. It leaves the processors to the members under test. -->
    <akkad.it.jvm>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=192m -XX:+UseSerialGC</akkad.it.jvm>
    <!-- A property, so that the coverage profile can prepend its agent. -->
    <argLine>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</argLine>
    <embed.files>${project.build.directory}/embed/akkad-embed</embed.files>
    <embed.classes>${project.build.outputDirectory}</embed.classes>
    <!-- Under which name and address akkad-embed is published; see docs/develop/embedding.md. -->
    <akkad.embed.group>dev.akkad</akkad.embed.group>
    <akkad.url>https://akkad.dev</akkad.url>
    <akkad.git>${akkad.url}/akkad.git</akkad.git>
    <generated.proto.directory>${project.build.directory}/generated-sources/protobuf</generated.proto.directory>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-bom</artifactId>
        <version>${protobuf.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-library</artifactId>
        <version>${scala.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.api.grpc</groupId>
        <artifactId>proto-google-common-protos</artifactId>
        <version>${google-common-protos.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <!-- Not ours, but asked for in several versions by the libraries above. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>33.8.0-jre</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>2.15.0</version>
      </dependency>
      <!-- Scanners report the version that OkHttp asks for. -->
      <dependency>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-stdlib</artifactId>
        <version>2.5.0</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- actors -->
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-cluster-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <exclusions>
        <!-- Only durable distributed data would need it, and we use no distributed data. -->
        <exclusion>
          <groupId>org.lmdbjava</groupId>
          <artifactId>lmdbjava</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-persistence-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-remote_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-serialization-jackson_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <exclusions>
        <!-- Only Akka's own Jackson serializers compress, and akkad-member.conf turns them off. -->
        <exclusion>
          <groupId>org.lz4</groupId>
          <artifactId>lz4-java</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-slf4j_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-stream_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
    </dependency>

    <!-- client port -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http2</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
    </dependency>

    <!-- TLS; without the exclusions each library brings those of all other platforms -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-classes</artifactId>
      <version>${tcnative.version}</version>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <version>${tcnative.version}</version>
      <classifier>linux-x86_64</classifier>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <version>${tcnative.version}</version>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <!-- the page's diff, copied by the execution page-libraries; Maven Central's 5.1.0 lacks the fix of CVE-2026-24001 -->
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>diff</artifactId>
      <version>4.0.4</version>
      <scope>provided</scope>
    </dependency>
    <!-- the page: one file of it, htm with Preact; Assets names the version too -->
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>htm</artifactId>
      <version>3.1.1</version>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <!-- wire -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.api.grpc</groupId>
      <artifactId>proto-google-common-protos</artifactId>
    </dependency>

    <!-- storage -->
    <dependency>
      <groupId>org.fusesource.leveldbjni</groupId>
      <artifactId>leveldbjni-all</artifactId>
      <version>${leveldbjni.version}</version>
    </dependency>
    <dependency>
      <groupId>org.iq80.leveldb</groupId>
      <artifactId>leveldb</artifactId>
      <version>${leveldb.version}</version>
    </dependency>

    <!-- passwords and tokens -->
    <dependency>
      <groupId>at.favre.lib</groupId>
      <artifactId>bcrypt</artifactId>
      <version>${bcrypt.version}</version>
    </dependency>
    <dependency>
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
      <version>${nimbus-jose-jwt.version}</version>
    </dependency>

    <!-- configuration, metrics, logging -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>${snakeyaml.version}</version>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
      <version>${prometheus.version}</version>
      <exclusions>
        <!-- Only exemplars need it. -->
        <exclusion>
          <groupId>io.prometheus</groupId>
          <artifactId>prometheus-metrics-tracer-initializer</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <!-- For our own programs. Whoever depends on akkad chooses his own logging. -->
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>

    <!-- rewrites a user's classes for simulated worlds, and lambdas in the build; only akkad-embed packs it -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
      <version>${asm.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- akkad-embed's extensions and adapters; a test that uses them brings its own JUnit and jetcd -->
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <version>${jetcd.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
    </dependency>

    <!-- backups; in target/s3, which only the tools load. sts is for the workload identity of Kubernetes -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <version>${aws.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <version>${aws.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sso</artifactId>
      <version>${aws.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>ssooidc</artifactId>
      <version>${aws.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
      <version>${aws.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- encrypted backups; in target/s3 too. Java's own ChaCha20 takes three to four times as long as Conscrypt's -->
    <dependency>
      <groupId>com.exceptionfactory.jagged</groupId>
      <artifactId>jagged-x25519</artifactId>
      <version>${jagged.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.conscrypt</groupId>
      <artifactId>conscrypt-openjdk-uber</artifactId>
      <version>${conscrypt.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- certificates that the tools issue; in target/s3 too -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <version>${bouncycastle.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- in target/tracing, which only a member with tracing loads -->
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- tests -->
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <version>${opentelemetry-proto.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.typesafe.akka</groupId>
      <artifactId>akka-actor-testkit-typed_${scala.binary.version}</artifactId>
      <version>${akka.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>akkad</finalName>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
              <formatJavadoc>false</formatJavadoc>
            </palantirJavaFormat>
            <trimTrailingWhitespace />
            <endWithNewline />
          </java>
          <upToDateChecking>
            <enabled>true</enabled>
          </upToDateChecking>
          <lineEndings>UNIX</lineEndings>
        </configuration>
      </plugin>

      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>5.1.14</version>
        <configuration>
          <protoc>${protoc.version}</protoc>
          <sourceDirectories>
            <sourceDirectory>${project.basedir}/src/main/resources/proto</sourceDirectory>
          </sourceDirectories>
          <outputDirectory>${generated.proto.directory}</outputDirectory>
          <!-- They are in the jar as resources already. -->
          <embedSourcesInClassOutputs>false</embedSourcesInClassOutputs>
          <failOnMissingSources>false</failOnMissingSources>
          <ignoreProjectDependencies>true</ignoreProjectDependencies>
          <importDependencies>
            <importDependency>
              <groupId>com.google.protobuf</groupId>
              <artifactId>protobuf-java</artifactId>
              <version>${protobuf.version}</version>
            </importDependency>
            <importDependency>
              <groupId>com.google.api.grpc</groupId>
              <artifactId>proto-google-common-protos</artifactId>
              <version>${google-common-protos.version}</version>
            </importDependency>
          </importDependencies>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <executions>
          <execution>
            <!-- Apart from our sources, so that a change to those does not compile these again. -->
            <id>compile-generated</id>
            <phase>process-sources</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${generated.proto.directory}</compileSourceRoot>
              </compileSourceRoots>
              <proc>none</proc>
              <compilerArgs>
                <arg>-Xlint:none</arg>
                <arg>-nowarn</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.build.sourceDirectory}</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/build/java</compileSourceRoot>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <trimStackTrace>false</trimStackTrace>
          <forkCount>${akkad.forks}</forkCount>
          <!-- Names the file in which bin/check puts the order of the classes. -->
          <runOrderStatisticsFileChecksum>unit</runOrderStatisticsFileChecksum>
          <includes>
            <include>**/*Test.java</include>
          </includes>
          <groups>${akkad.unit.tags}</groups>
          <reportsDirectory>${akkad.reports}</reportsDirectory>
          <argLine>@{argLine} -Dakkad.running.tier=${akkad.tier} ${akkad.test.jvm}</argLine>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <trimStackTrace>false</trimStackTrace>
          <argLine>@{argLine} -Dakkad.running.tier=${akkad.tier} ${akkad.it.jvm}</argLine>
          <reportsDirectory>${akkad.reports}</reportsDirectory>
          <summaryFile>${akkad.reports}/failsafe-summary.xml</summaryFile>
          <!-- Named, because bin/check runs the tests without the phases that would tell Failsafe. -->
          <classesDirectory>${project.build.directory}/akkad.jar</classesDirectory>
          <additionalClasspathElements>
            <additionalClasspathElement>${project.build.directory}/akkad-sim.jar</additionalClasspathElement>
            <additionalClasspathElement>${project.build.directory}/akkad-bench.jar</additionalClasspathElement>
            <additionalClasspathElement>${embed.classes}</additionalClasspathElement>
          </additionalClasspathElements>
        </configuration>
        <executions>
          <execution>
            <id>alone</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>(${akkad.tags}) &amp; !shares-the-machine</groups>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            </configuration>
          </execution>
          <execution>
            <id>together</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>(${akkad.tags}) &amp; shares-the-machine</groups>
              <forkCount>${akkad.forks}</forkCount>
              <runOrderStatisticsFileChecksum>together</runOrderStatisticsFileChecksum>
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            </configuration>
          </execution>
          <execution>
            <id>verdict</id>
            <goals>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <excludes>
            <!-- These have jars of their own. -->
            <exclude>dev/akkad/bench/**</exclude>
            <exclude>dev/akkad/embed/**</exclude>
            <exclude>dev/akkad/sim/**</exclude>
            <!-- A step of the build. -->
            <exclude>dev/akkad/build/**</exclude>
          </excludes>
          <archive>
            <manifest>
              <mainClass>dev.akkad.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
        <executions>
          <execution>
            <!-- akkadctl's classes once more, without a Class-Path: Java would open all those jars for each command. -->
            <id>ctl</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration combine.self="override">
              <classifier>ctl</classifier>
              <includes>
                <include>dev/akkad/base/*</include>
                <include>dev/akkad/tools/cli/*</include>
                <include>dev/akkad/tools/cli/command/**</include>
                <include>dev/akkad/tools/parser/*</include>
                <include>dev/akkad/tools/file/*</include>
                <include>dev/akkad/tools/print/*</include>
                <include>dev/akkad/tools/session/*</include>
                <include>dev/akkad/tools/client/*</include>
                <include>dev/akkad/tools/load/*</include>
                <include>dev/akkad/tools/training/akkadctl/*</include>
                <include>dev/akkad/base/input/*</include>
                <include>dev/akkad/base/net/*</include>
                <include>dev/akkad/base/tls/*</include>
                <include>dev/akkad/machine/wire/pb/**</include>
                <include>dev/akkad/machine/wire/GrpcCode*</include>
              </includes>
            </configuration>
          </execution>
          <execution>
            <!-- This jar and the next are on no class path; SeparatePrograms loads them. -->
            <id>sim</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration combine.self="override">
              <classifier>sim</classifier>
              <includes>
                <include>dev/akkad/sim/**</include>
              </includes>
              <excludes>
                <!-- Only akkad-embed has it. -->
                <exclude>dev/akkad/sim/engine/**</exclude>
                <!-- A step of the build. -->
                <exclude>dev/akkad/sim/patch/**</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <id>bench</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration combine.self="override">
              <classifier>bench</classifier>
              <includes>
                <include>dev/akkad/bench/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Jars side by side instead of one fat jar: Akka's reference.conf files stay apart, class-data archives work. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <id>akka-protobuf</id>
            <phase>package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifact>com.google.protobuf:protobuf-java:${akka-protobuf.version}</artifact>
              <outputDirectory>${project.build.directory}/akka-protobuf</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>s3</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>software.amazon,com.exceptionfactory,org.conscrypt,org.bouncycastle</includeGroupIds>
              <outputDirectory>${project.build.directory}/s3</outputDirectory>
              <!-- The class path names the whole directory, so a new version must replace the old one. -->
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
          <execution>
            <id>tracing</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>provided</includeScope>
              <includeGroupIds>io.opentelemetry,com.squareup,org.jetbrains.kotlin</includeGroupIds>
              <outputDirectory>${project.build.directory}/tracing</outputDirectory>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>version</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="src/build/version.xml" />
                <!-- Maven keeps this resource of an earlier build, with which Logback would fail. -->
                <delete file="${project.build.outputDirectory}/META-INF/services/ch.qos.logback.classic.spi.Configurator" />
              </target>
            </configuration>
          </execution>
          <execution>
            <id>page-libraries</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/page-libraries" />
                <unzip src="${org.mvnpm:diff:jar}" dest="${project.build.directory}/page-libraries">
                  <patternset includes="**/lib/index.es6.js **/diff/*/LICENSE" />
                  <firstmatchmapper>
                    <globmapper from="*/index.es6.js" to="diff.js" />
                    <globmapper from="*/LICENSE" to="diff.LICENSE" />
                  </firstmatchmapper>
                </unzip>
                <!-- Only what differs: a new date would rebuild the jar, and with it the class-data archives. -->
                <copy todir="${project.build.outputDirectory}/dev/akkad/api/console/lib" overwrite="true">
                  <fileset dir="${project.build.directory}/page-libraries">
                    <different targetdir="${project.build.outputDirectory}/dev/akkad/api/console/lib" />
                  </fileset>
                </copy>
                <delete>
                  <fileset dir="${project.build.outputDirectory}/dev/akkad/api/console/lib" excludes="diff.*" />
                </delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- mutants.jar, before the tests that load it. -->
            <id>mutants</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="classpath" refid="maven.compile.classpath" />
                <ant antfile="src/main/mutants/build.xml" />
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The packages ship all of lib, so a library that an earlier build left there must go. -->
            <id>stale-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <pathconvert property="libraries" refid="maven.runtime.classpath" pathsep=",">
                  <flattenmapper />
                </pathconvert>
                <delete>
                  <fileset dir="${project.build.directory}/lib" excludes="${libraries}" erroronmissingdir="false" />
                </delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- After akkad.jar and lib are made; see PlainLambdas. NOTICE and bom.xsl name the same libraries. -->
            <id>lambdas</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="dev.akkad.build.AkkaProtobuf" classpathref="maven.compile.classpath" fork="true"
                    failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1" />
                  <arg file="${project.build.directory}/akka-protobuf/protobuf-java-${akka-protobuf.version}.jar" />
                  <arg file="${project.build.directory}/lib/akka-protobuf-v3_${scala.binary.version}-${akka.version}.jar" />
                </java>
                <apply executable="${java.home}/bin/java" parallel="true" failonerror="true">
                  <arg line="-XX:TieredStopAtLevel=1 -cp" />
                  <arg pathref="maven.compile.classpath" />
                  <arg value="dev.akkad.build.JarRewriter" />
                  <fileset dir="${project.build.directory}"
                      includes="akkad.jar akkad-sim.jar akkad-bench.jar lib/akka-*.jar lib/scala-*.jar" />
                </apply>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Made beside the tests it takes ten minutes, and until then every member starts without it. -->
            <id>class-data-archive</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <condition property="untested">
                  <contains string="${skipITs} ${skipTests} ${maven.test.skip}" substring="true" />
                </condition>
                <exec executable="${project.basedir}/bin/akkad" unless:set="untested">
                  <arg value="--make-archive" />
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!--
        akkad-embed in target/embed and the packages in target/dist: after `package`, which stays quick, and
        before the tests that use them.
      -->
      <id>packages</id>
      <activation>
        <property>
          <name>akkad.packages.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <properties>
        <embed.classes>${embed.files}.jar</embed.classes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution>
                <id>embed</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>javadoc-no-fork</goal>
                </goals>
                <configuration>
                  <sourceFileIncludes>
                    <sourceFileInclude>dev/akkad/embed/*.java</sourceFileInclude>
                    <sourceFileInclude>dev/akkad/embed/jetcd/*.java</sourceFileInclude>
                    <sourceFileInclude>dev/akkad/embed/junit/*.java</sourceFileInclude>
                    <sourceFileInclude>dev/akkad/embed/sim/*.java</sourceFileInclude>
                  </sourceFileIncludes>
                  <doctitle>akkad-embed</doctitle>
                  <windowtitle>akkad-embed</windowtitle>
                  <bottom>Apache License 2.0</bottom>
                  <doclint>all,-missing</doclint>
                  <notimestamp>true</notimestamp>
                  <quiet>true</quiet>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <id>embed</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <schemaVersion>1.6</schemaVersion>
                  <outputFormat>xml</outputFormat>
                  <!-- For ASM and the tools. bom.xsl keeps only the libraries that are packed. -->
                  <includeProvidedScope>true</includeProvidedScope>
                  <includeBomSerialNumber>false</includeBomSerialNumber>
                  <skipAttach>true</skipAttach>
                  <skipNotDeployed>false</skipNotDeployed>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>org.vafer</groupId>
                <artifactId>jdeb</artifactId>
                <version>1.15</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>embed</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <ant antfile="src/build/embed/build.xml" />
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>dist</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${skipITs}</skip>
                  <target>
                    <ant antfile="src/build/dist.xml" />
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-install-plugin</artifactId>
            <executions>
              <execution>
                <id>embed</id>
                <phase>install</phase>
                <goals>
                  <goal>install-file</goal>
                </goals>
                <configuration>
                  <file>${embed.files}.jar</file>
                  <pomFile>${embed.files}.pom</pomFile>
                  <sources>${embed.files}-sources.jar</sources>
                  <javadoc>${embed.files}-javadoc.jar</javadoc>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For bin/akkad: only what a cluster and its tools need. -->
      <id>cluster</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>mutants</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- A test that is named runs whatever its group, and at its full size. -->
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <akkad.tier>any</akkad.tier>
        <akkad.unit.tags>any() | none()</akkad.unit.tags>
        <akkad.test.jvm />
      </properties>
    </profile>
    <profile>
      <!-- The same for -Dit.test. -->
      <id>named-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <akkad.tier>any</akkad.tier>
        <akkad.tags>any() | none()</akkad.tags>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw -Pembed install: only akkad-embed and its sources, without what publishing needs. -->
      <id>embed</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <skipITs>true</skipITs>
        <embed.local>true</embed.local>
      </properties>
      <build>
        <!-- Apart, so that bin/akkad does not take it for a complete build. -->
        <directory>${project.basedir}/target/embed-only</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>mutants</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>embed</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>embed</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-install-plugin</artifactId>
            <executions>
              <execution>
                <id>default-install</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>embed</id>
                <configuration>
                  <javadoc combine.self="override" />
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- `deploy` signs akkad-embed and puts it into the repository at this URL; see docs/develop/embedding.md. -->
      <id>publish</id>
      <activation>
        <property>
          <name>akkad.publish.url</name>
        </property>
      </activation>
      <properties>
        <maven.deploy.skip>true</maven.deploy.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>embed</id>
                <phase>deploy</phase>
                <goals>
                  <goal>sign-and-deploy-file</goal>
                </goals>
                <configuration>
                  <url>${akkad.publish.url}</url>
                  <file>${embed.files}.jar</file>
                  <pomFile>${embed.files}.pom</pomFile>
                  <sources>${embed.files}-sources.jar</sources>
                  <javadoc>${embed.files}-javadoc.jar</javadoc>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Plint test-compile: javac's warnings, Error Prone, NullAway and the format, all as errors. -->
      <id>lint</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.8.0</version>
            <executions>
              <execution>
                <id>versions</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireMavenVersion>
                      <version>[3.10,)</version>
                    </requireMavenVersion>
                    <requireJavaVersion>
                      <version>[25,)</version>
                    </requireJavaVersion>
                    <banDuplicatePomDependencyVersions />
                    <!-- Nothing on the class path may be older, or other, than what some library asks for. -->
                    <requireUpperBoundDeps />
                    <dependencyConvergence />
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </dependency>
              <dependency>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>lint</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <ant antfile="src/build/lint.xml" inheritRefs="true" />
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format-check</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw -Pcoverage verify; the report is target/site/jacoco/index.html. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <configuration>
              <includes>
                <include>dev/akkad/**</include>
              </includes>
              <excludes>
                <exclude>dev/akkad/machine/wire/pb/**</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
              <execution>
                <id>report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
