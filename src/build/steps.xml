<?xml version="1.0" encoding="UTF-8"?>
<!-- The steps of the build for which Maven has no plugin. pom.xml runs them, with the properties that they use. -->
<project name="steps" xmlns:unless="ant:unless">
  <property name="target" location="${project.build.directory}" />

  <target name="resources">
    <ant antfile="src/build/version.xml" />

    <property name="served" location="${project.build.outputDirectory}/dev/akkad/api/console/lib" />
    <delete dir="${target}/page-libraries" />
    <unzip src="${org.mvnpm:diff:jar}" dest="${target}/page-libraries">
      <patternset includes="**/lib/index.es6.js **/diff/*/LICENSE" />
      <firstmatchmapper>
        <globmapper from="*/index.es6.js" to="diff.js" />
        <globmapper from="*/LICENSE" to="diff.LICENSE" />
      </firstmatchmapper>
    </unzip>
    <!-- Only what differs is copied, because a new date would rebuild the jar and the class-data archives. -->
    <sync todir="${served}" overwrite="true">
      <fileset dir="${target}/page-libraries">
        <different targetdir="${served}" />
      </fileset>
      <preserveintarget includes="diff.*" />
    </sync>
  </target>

  <!-- NOTICE and bom.xsl name the same libraries as this target rewrites. See PlainLambdas for the reason. -->
  <target name="libraries">
    <!-- The packages ship all of lib, so a library that an earlier build left there must go. -->
    <pathconvert property="libraries" refid="maven.runtime.classpath" pathsep=",">
      <flattenmapper />
    </pathconvert>
    <delete>
      <fileset dir="${target}/lib" excludes="${libraries}" />
    </delete>

    <java classname="dev.akkad.build.AkkaProtobuf" classpathref="maven.compile.classpath" fork="true" failonerror="true">
      <jvmarg value="-XX:TieredStopAtLevel=1" />
      <arg file="${target}/akka-protobuf/protobuf-java-${akka-protobuf.version}.jar" />
      <arg file="${target}/lib/akka-protobuf-v3_${scala.binary.version}-${akka.version}.jar" />
    </java>
    <apply executable="${java.home}/bin/java" parallel="true" failonerror="true">
      <arg line="-XX:TieredStopAtLevel=1 -cp" />
      <arg pathref="maven.compile.classpath" />
      <arg value="dev.akkad.build.JarRewriter" />
      <fileset dir="${target}" includes="akkad.jar akkad-sim.jar akkad-bench.jar lib/akka-*.jar lib/scala-*.jar" />
    </apply>
  </target>

  <!-- Made beside the tests, the archive would take ten minutes, and until then every member would start without it. -->
  <target name="class-data-archive">
    <condition property="untested">
      <contains string="${skipITs} ${skipTests} ${maven.test.skip}" substring="true" />
    </condition>
    <exec executable="${basedir}/bin/akkad" unless:set="untested">
      <arg value="--make-archive" />
    </exec>
  </target>

  <target name="packages">
    <ant antfile="src/build/embed/build.xml" />
    <ant antfile="src/build/dist.xml" unless:true="${skipITs}" />
  </target>
</project>
