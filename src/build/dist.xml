<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs the Debian package and the archives into target/dist. pom.xml runs it, with the properties that it uses. -->
<project name="akkad" default="pack">
  <property name="work" location="${project.build.directory}" />
  <property name="dist" location="${project.build.directory}/dist" />
  <loadfile property="version" srcfile="${project.build.directory}/version">
    <filterchain>
      <striplinebreaks />
    </filterchain>
  </loadfile>

  <target name="bom">
    <pathconvert property="jars" pathsep=" ">
      <fileset dir="${work}" includes="lib/*.jar s3/*.jar tracing/*.jar" />
      <!-- Its script is inside akkad.jar. -->
      <file file="${org.mvnpm:diff:jar}" />
      <flattenmapper />
    </pathconvert>
    <xslt in="${work}/bom.xml" out="${work}/bom.cdx.xml" style="src/build/bom.xsl" force="true">
      <param name="packed" expression=" ${jars}" />
      <param name="group" expression="${project.groupId}" />
      <param name="name" expression="akkad" />
      <param name="akka-protobuf" expression="${akka-protobuf.version}" />
      <param name="type" expression="application" />
      <param name="version" expression="${version}" />
    </xslt>
    <xslt in="${work}/bom.cdx.xml" out="${work}/THIRD-PARTY.txt" style="src/build/licences.xsl" force="true" />
  </target>

  <target name="stage" depends="bom">
    <exec executable="${basedir}/src/build/stage" failonerror="true">
      <env key="AKKAD_TIMESTAMP" value="${project.build.outputTimestamp}" />
      <env key="JAVA_HOME" value="${java.home}" />
      <arg value="--tar" />
      <arg value="${work}/stage.tar" />
      <arg value="${work}/stage" />
    </exec>
  </target>

  <target name="deb" depends="stage">
    <delete dir="${dist}" />
    <delete dir="${work}/control" />
    <copy todir="${work}/control">
      <fileset dir="${basedir}/deploy/debian/control" />
      <filterset>
        <filter token="VERSION" value="${version}" />
      </filterset>
    </copy>
    <taskdef name="deb" classname="org.vafer.jdeb.ant.DebAntTask" />
    <deb destfile="${project.build.directory}/akkad.deb" control="${work}/control">
      <data src="${work}/stage.tar" type="archive" />
    </deb>
    <copy file="${project.build.directory}/akkad.deb" tofile="${dist}/akkad_${version}_all.deb" />
  </target>

  <target name="pack" depends="deb">
    <exec executable="${basedir}/src/build/pack" failonerror="true">
      <env key="AKKAD_TIMESTAMP" value="${project.build.outputTimestamp}" />
      <env key="JAVA_HOME" value="${java.home}" />
      <arg value="${work}/stage" />
      <arg value="${dist}" />
    </exec>
  </target>
</project>
