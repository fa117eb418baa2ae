<?xml version="1.0" encoding="UTF-8"?>
<!-- Compiles the patches of this directory into mutants.jar. pom.xml runs it, with the properties that it uses. -->
<project name="mutants" default="pack">
  <property name="work" location="${project.build.directory}/mutants" />
  <!-- Without its zone: a zip entry holds local time, and must be the same everywhere. -->
  <loadresource property="moment">
    <string value="${project.build.outputTimestamp}" />
    <filterchain>
      <deletecharacters chars="Z" />
    </filterchain>
  </loadresource>

  <uptodate property="mutants.current" targetfile="${work}.jar">
    <srcresources>
      <fileset dir="${basedir}" includes="pom.xml src/main/java/** src/main/mutants/** src/main/resources/proto/**" />
      <!-- Its date changes when a patch is deleted. -->
      <file file="${basedir}/src/main/mutants" />
    </srcresources>
  </uptodate>

  <target name="patch" unless="mutants.current">
    <delete dir="${work}" />
    <delete file="${work}.jar" />
    <java classname="dev.akkad.sim.patch.Patcher" classpath="${classpath}" dir="${basedir}"
        fork="true" errorproperty="stale" resultproperty="status">
      <jvmarg value="-XX:TieredStopAtLevel=1" />
      <arg value="src/main/mutants" />
      <arg value="${project.build.sourceDirectory}" />
      <arg value="${work}/sources" />
    </java>
    <fail message="${line.separator}${stale}">
      <condition>
        <isfailure code="${status}" />
      </condition>
    </fail>
  </target>

  <target name="pack" depends="patch" unless="mutants.current">
    <mkdir dir="${work}/classes" />
    <javac srcdir="${work}/sources" sourcepath="" destdir="${work}/classes" classpath="${classpath}" debug="true"
        release="${maven.compiler.release}" encoding="UTF-8" nowarn="true" includeantruntime="false">
      <compilerarg value="-proc:none" />
    </javac>
    <java classname="dev.akkad.sim.patch.Describer" classpath="${classpath}" dir="${basedir}"
        fork="true" failonerror="true">
      <arg value="src/main/mutants" />
      <arg value="${project.build.sourceDirectory}" />
      <arg value="${work}/classes/descriptions.properties" />
    </java>
    <zip destfile="${work}.jar" modificationtime="${moment}">
      <sort>
        <fileset dir="${work}/classes" />
      </sort>
    </zip>
  </target>
</project>
